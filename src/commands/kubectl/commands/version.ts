import { textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { formatRelease, simulatedRelease, type Release } from "../../../core/base/release.ts"
import { print } from "../../../machine/command-kit/effects.ts"
import { outputFlag, type Command } from "../command.ts"
import { CommandError, commandError } from "../../../machine/command-kit/errors.ts"
import { toYaml } from "../../../core/api/yaml-writer.ts"
import { kustomizeVersion } from "../kustomize/version.ts"

/** The version information of a binary of the given release. */
export const versionInfo = (release: Release): JsonObject => ({
  major: "1",
  minor: String(release.minor),
  gitVersion: formatRelease(release),
  gitCommit: "0000000000000000000000000000000000000000",
  gitTreeState: "clean",
  buildDate: "2026-01-01T00:00:00Z",
  goVersion: "go1.26.8",
  compiler: "gc",
  platform: "linux/amd64",
})

/** `kubectl version`: prints the client and server versions. */
export const version: Command = {
  name: "version",
  flags: [outputFlag, { name: "client", type: "bool" }],
  *run(call) {
    const clientVersion = versionInfo(call.release ?? simulatedRelease)
    const output = call.flags.text("output")
    if (call.args.length > 0) throw commandError(`extra arguments: [${call.args.join(" ")}]`)
    if (!["", "json", "yaml"].includes(output)) throw commandError("--output must be 'yaml' or 'json'")
    const response = call.flags.bool("client") ? undefined : yield* call.client.raw("GET", "/version")
    const serverVersion = response?.ok ? (response.body as JsonObject) : undefined
    const all = { clientVersion, kustomizeVersion, ...(serverVersion ? { serverVersion } : {}) }
    if (output === "json") yield* print(`${JSON.stringify(all, null, 2)}\n`)
    else if (output === "yaml") yield* print(`${toYaml(all)}\n`)
    else {
      const server = serverVersion ? `Server Version: ${textAt(serverVersion, "gitVersion")}\n` : ""
      yield* print(
        `Client Version: ${textAt(clientVersion, "gitVersion")}\nKustomize Version: ${kustomizeVersion}\n${server}`,
      )
    }
    if (response && !response.ok) throw new CommandError([response.failure])
  },
}
