// File paths in and of kubeconfigs. `orrery kubectl` also runs on Windows, so both path styles are understood.
import { readVariable, type Run } from "../../machine/command-kit/effects.ts"

const isAbsolute = (path: string): boolean => /^([a-z]:)?[/\\]/i.test(path)

/** A file's directory with its trailing separator; empty for a bare file name. */
const directoryOf = (path: string): string => path.slice(0, Math.max(path.lastIndexOf("/"), path.lastIndexOf("\\")) + 1)

/** The files that `KUBECONFIG` lists, or the default one in the home directory. */
export function* defaultPaths(): Run<readonly string[]> {
  const list = (yield* readVariable("KUBECONFIG")) ?? ""
  const isWindows = list !== "" && (yield* readVariable("OS")) === "Windows_NT"
  const listed = list.split(isWindows ? ";" : ":").filter(Boolean)
  return listed.length > 0 ? [...new Set(listed)] : [`${(yield* readVariable("HOME")) ?? ""}/.kube/config`]
}

/** Resolves a path written in a kubeconfig against that file's directory. Upstream: clientcmd.ResolveLocalPaths. */
export const resolvePath = (kubeconfig: string, path: string): string =>
  path === "" || isAbsolute(path) ? path : directoryOf(kubeconfig) + path

/** How a path from the command line is written into a kubeconfig: relative inside its directory, otherwise absolute. */
export function* storedPath(kubeconfig: string, path: string): Run<string> {
  if (path === "") return path
  const current = ((yield* readVariable("PWD")) ?? "").replace(/\/$/, "")
  const absolute = (each: string): string => (isAbsolute(each) ? each : `${current}/${each.replace(/^\.[/\\]/, "")}`)
  const directory = directoryOf(absolute(kubeconfig))
  const file = absolute(path)
  return file.startsWith(directory) ? file.slice(directory.length) : file
}
