import { isCommand } from "../programs/commands/index.ts"
import { isListed } from "../programs/tools/listed.ts"
import type { Image } from "./image.ts"
import { assumptionFor, type StandInRule } from "./stand-in-ports.ts"
import { serves } from "./starters.ts"

const entrypoint = "/entrypoint"

/**
 * A placeholder for an image outside the catalogue. It runs the command if the shell has it, and otherwise a
 * placeholder server.
 */
export const standIn = (repository: string, rule: StandInRule): Image => ({
  repository,
  tags: /^.+$/,
  sizeBytes: 50_000_000,
  // Without an entrypoint, a container's args are run as its command.
  entrypoint: rule === "declared ports" ? [entrypoint] : [],
  cmd: rule === "declared ports" ? [] : [entrypoint],
  commands: true,
  extra: rule === "declared ports" ? [] : ["curl"],
  own: (process) => {
    const [file = ""] = process.argv
    if (isCommand(file) || isListed(process, file)) return undefined
    const { ports, text } = assumptionFor(repository, process.ports, rule)
    const note = `Orrery: this image is not simulated. A placeholder runs instead, and ${text}.\n`
    return serves(process, ports === "any" ? [] : ports, {
      otherwise: `${repository} (stand-in)\n${note}`,
      greeting: note,
      health: true,
      anyPort: ports === "any",
    })
  },
})
