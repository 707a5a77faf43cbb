import { toYaml } from "../../core/api/yaml-writer.ts"
import { formatRelease } from "../../core/base/release.ts"
import { versionInfo } from "../kubectl/commands/version.ts"
import { commandError } from "../../machine/command-kit/errors.ts"
import { say, type Command } from "./command.ts"

export const version: Command = {
  name: "version",
  summary: "Print the version of kubeadm",
  flags: [{ name: "output", short: "o", type: "text" }],
  *run({ flags, node }) {
    const { release } = node.packages.kubeadm
    const clientVersion = versionInfo(release)
    const output = flags.text("output")
    if (output === "short") return yield* say(formatRelease(release))
    if (output === "json") return yield* say(JSON.stringify({ clientVersion }, null, 2))
    if (output === "yaml") return yield* say(toYaml({ clientVersion }))
    if (output !== "") throw commandError(`invalid output format: ${output}`)
    const { major, minor, ...build } = clientVersion
    const emulation = { emulationMajor: "", emulationMinor: "", minCompatibilityMajor: "", minCompatibilityMinor: "" }
    const fields = Object.entries({ major, minor, ...emulation, ...build }).map(
      ([name, value]) => `${name.charAt(0).toUpperCase()}${name.slice(1)}:${JSON.stringify(value)}`,
    )
    yield* say(`kubeadm version: &version.Info{${fields.join(", ")}}`)
  },
}
