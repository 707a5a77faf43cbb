import { print, type Run } from "../../../machine/command-kit/effects.ts"
import type { Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import type { Flag, Flags } from "../../../machine/command-kit/flags.ts"
import { writeFile } from "../../../machine/command-kit/write-file.ts"
import type { HelmProgram } from "./loader.ts"
import { buildKustomization } from "./build.on-demand.ts"

export const buildFlags: readonly Flag[] = [
  { name: "output", short: "o", type: "text" },
  { name: "load-restrictor", type: "text" },
  { name: "enable-helm", type: "bool" },
  { name: "enable-alpha-plugins", type: "bool" },
]

export function* build(
  { args, flags }: { readonly args: readonly string[]; readonly flags: Flags },
  helm?: HelmProgram,
): Run<void> {
  if (args.length > 1) throw commandError("specify one path to kustomization.yaml")
  if (flags.bool("enable-alpha-plugins")) throw commandError("the flag --enable-alpha-plugins is not simulated")
  if (flags.bool("enable-helm") && !helm)
    throw commandError("--enable-helm is not simulated in kubectl: use kustomize build --enable-helm")
  const restrictors = ["LoadRestrictionsRootOnly", "LoadRestrictionsNone"]
  const restrictor = flags.text("load-restrictor", restrictors[0])
  if (!restrictors.includes(restrictor))
    throw commandError(`illegal flag value --load-restrictor ${restrictor}; legal values: [${restrictors.join(" ")}]`)
  const text = yield* buildKustomization(args[0] ?? ".", {
    restricted: restrictor === restrictors[0],
    ...(helm && flags.bool("enable-helm") && { helm }),
  })
  yield* flags.given("output") ? writeFile(flags.text("output"), text) : print(text)
}

/** Commands treat `-k DIR` as `-f DIR`; only the reading of manifests tells them apart. */
export function kustomizationAsFilename(flags: Flags): Flags {
  if (!flags.given("kustomize")) return flags
  if (flags.given("filename")) throw commandError("only one of -f or -k can be specified")
  if (flags.bool("recursive")) throw commandError("the -k flag can't be used with -f or -R")
  return flags.with("filename", flags.text("kustomize"))
}

/** `kubectl kustomize`. */
export const kubectlKustomize: Command = { name: "kustomize", flags: buildFlags, local: true, run: build }
