import { baseName } from "../../../core/base/base-name.ts"
import { assumedToFinish } from "../../../core/api/images/assumptions.ts"
import {
  assumedPorts,
  noExpectations,
  portsInPortVariables,
  portsInVariables,
  type AssumedPorts,
} from "../../../core/api/images/stand-in.ts"
import { behaviourText, standInSettings } from "../../../core/api/images/stand-in-settings.ts"
import { seconds } from "../../../core/base/time.ts"
import { isCommand } from "../programs/commands/index.ts"
import type { ProcessConfig } from "../programs/contract.ts"
import { mayCall, placeholderPath } from "../programs/stand-in/gaps.ts"
import type { PlaceholderConfig } from "../programs/stand-in/placeholder.ts"
import { isListed } from "../programs/tools/listed.ts"
import type { Image, Launch } from "./image.ts"
import { ends, handledBy, serves, withNotice } from "./starters.ts"
import { withInstalledPrograms } from "../programs/packages/database.ts"

const workMicros = 100_000

const noteOf = (assumption: string): string =>
  `Orrery: this image is not simulated. A placeholder runs instead, and ${assumption}.\n`

/** An image outside the catalogue. It runs the command if the shell has it, and otherwise a placeholder. */
export const standIn = (repository: string): Image => ({
  repository,
  tags: /^.+$/,
  sizeBytes: 50_000_000,
  // Without an entrypoint, a container's args are run as its command.
  entrypoint: [],
  cmd: [placeholderPath],
  commands: true,
  extra: ["curl", "kubectl"],
  own: (process) => assumedProgram(repository, process),
})

function assumedProgram(repository: string, process: ProcessConfig): Launch | undefined {
  const [file = ""] = process.argv
  if (isCommand(file) || isListed(withInstalledPrograms(process), file)) return undefined
  return process.isBuildStep ? { type: "run", program: "shell", config: process } : placeholder(repository, process)
}

const redisNotice =
  "Orrery: this Redis has the defaults of the official image. The package's protected mode would refuse remote clients\n"

/** A simulated server that a package provides. */
function installedServer(process: ProcessConfig): Launch | undefined {
  const [file = ""] = process.argv
  const isRedis = baseName(file) === "redis-server" && isListed(withInstalledPrograms(process), file)
  return isRedis && !process.isBuildStep ? withNotice(handledBy("redis")(process), redisNotice) : undefined
}

/**
 * The programs of an image that a Dockerfile built: those of its base, and the placeholder. If the build assumed a step,
 * the image may have any other program too.
 */
export const builtPrograms =
  (base: Image): Image["own"] =>
  (process) =>
    base.own(process) ??
    installedServer(process) ??
    (process.standIn || process.argv[0] === placeholderPath ? assumedProgram("", process) : undefined)

function placeholder(repository: string, process: ProcessConfig): Launch {
  const expected = process.standIn ?? process.fallback ?? noExpectations
  const settings = standInSettings(process.env)
  const startMicros = seconds(settings.startSeconds ?? 0)
  const noticeOf = (assumed: string): string =>
    noteOf([behaviourText(settings, expected.finishes, assumed), ...settings.problems].join(". "))
  const { caller } = process
  if (settings.exitCode !== undefined || (expected.finishes && !mayCall(process)))
    return ends(process, noticeOf(assumedToFinish), settings.exitCode ?? 0, startMicros + workMicros)
  if (expected.finishes) {
    const own = { required: [], optional: [], notice: noticeOf(assumedToFinish), startMicros: startMicros + workMicros }
    const finishing: PlaceholderConfig = { ...process, standIn: expected, placeholder: own }
    return serves(finishing, [], { handler: "callingPlaceholder", greeting: own.notice })
  }
  const ports: AssumedPorts = settings.ports
    ? { required: settings.ports, optional: [], text: "" }
    : assumedPorts(repository, process.ports, expected)
  const { required, optional, isAny = false, text } = ports
  // A sidecar often shares the variables of its main container, whose port it must not take.
  const own = caller?.role === "main" ? portsInPortVariables(process.env) : []
  const named = isAny || settings.ports ? [] : [...portsInVariables(process.env), ...own]
  const others = [...new Set(named)].filter((port) => !required.includes(port) && !optional.includes(port))
  const greeting = noticeOf([text, ...others.map((port) => `port ${port}, which a variable names`)].join(" and "))
  const config: PlaceholderConfig = {
    ...process,
    standIn: expected,
    placeholder: {
      required,
      optional: [...optional, ...others],
      notice: greeting,
      ...(startMicros > 0 && { startMicros }),
    },
  }
  return serves(config, [], { handler: caller ? "callingPlaceholder" : "placeholder", greeting, anyPort: isAny })
}
