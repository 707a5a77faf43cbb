// The instructions that change an image's configuration and no files.
import type { ImageConfig } from "../../../machine/containers/images/content-types.ts"
import { splitAssignment } from "../cli.ts"
import { BuildError, execFormOf, type Instruction } from "./dockerfile.ts"
import { expand, splitWords, type Variables } from "./words.ts"

export interface Settings {
  readonly config: ImageConfig
  /** The build arguments that the stage has declared. They are variables of RUN, and not of the image. */
  readonly args: Variables
  readonly shell: readonly string[]
  /** Whether this stage has a CMD. ENTRYPOINT discards an inherited one. */
  readonly hasOwnCmd: boolean
}

export const variablesIn = ({ args, config }: Settings): Variables => ({ ...args, ...config.env })

/** The shell form runs its text with the shell, which then is the container's first process. */
export const commandOf = (instruction: Instruction, { shell }: Settings): readonly string[] =>
  execFormOf(instruction) ?? [...shell, instruction.args]

/** `given` has the values from the command line, and `globals` those of the ARGs before the first stage. */
export function declaredArgs(
  { args }: Instruction,
  variables: Variables,
  given: Variables,
  globals: Variables,
): Variables {
  const entries = splitWords(args).flatMap((word) => {
    const [name, fallback] = splitAssignment(word)
    const own = (values: Variables): string | undefined => (Object.hasOwn(values, name) ? values[name] : undefined)
    const value = own(given) ?? (fallback === undefined ? own(globals) : expand(fallback, variables))
    return value === undefined ? [] : [[name, value] as const]
  })
  return Object.fromEntries(entries)
}

/** Reads `NAME=value ...`, or the older `NAME value`. */
function pairsOf({ keyword, args }: Instruction, variables: Variables): Variables {
  const words = splitWords(args)
  const [first = ""] = words
  if (!first.includes("=")) {
    if (words.length < 2) throw new BuildError(`${keyword} must have two arguments`)
    return { [expand(first, variables)]: expand(args.slice(first.length).trim(), variables) }
  }
  const entries = words.map(splitAssignment).map(([name, value]) => {
    if (value === undefined)
      throw new BuildError(`Syntax error - can't find = in "${name}". Must be of the form: name=value`)
    if (name === "") throw new BuildError(`${keyword} names can not be blank`)
    return [expand(name, variables), expand(value, variables)] as const
  })
  return Object.fromEntries(entries)
}

function exposedPort(word: string): string {
  if (/^\d+-\d+/.test(word)) throw new BuildError(`port ranges are not simulated: ${word}`)
  const [, port = "", protocol = "tcp"] = /^(?:\d+:)?(\d+)(?:\/(tcp|udp|sctp))?$/i.exec(word) ?? []
  if (port === "" || Number(port) > 65_535) throw new BuildError(`invalid containerPort: ${word}`)
  return `${Number(port)}/${protocol.toLowerCase()}`
}

export const wordsOf = (instruction: Instruction, variables: Variables): readonly string[] =>
  (execFormOf(instruction) ?? splitWords(instruction.args)).map((word) => expand(word, variables))

export function applySetting(settings: Settings, instruction: Instruction): Settings {
  const { config } = settings
  const variables = variablesIn(settings)
  const changed = (fields: Partial<ImageConfig>): Settings => ({ ...settings, config: { ...config, ...fields } })
  switch (instruction.keyword) {
    case "ENV":
      return changed({ env: { ...config.env, ...pairsOf(instruction, variables) } })
    case "LABEL":
      return changed({ labels: { ...config.labels, ...pairsOf(instruction, variables) } })
    case "USER":
      if (splitWords(instruction.args).length > 1) throw new BuildError("USER requires exactly one argument")
      return changed({ user: expand(instruction.args, variables) })
    case "EXPOSE": {
      const ports = wordsOf(instruction, variables).flatMap((word) => word.split(" ").filter(Boolean))
      return changed({ exposedPorts: [...new Set([...config.exposedPorts, ...ports.map(exposedPort)])] })
    }
    case "VOLUME":
      return changed({ volumes: [...new Set([...config.volumes, ...wordsOf(instruction, variables)])] })
    case "CMD":
      return { ...changed({ cmd: commandOf(instruction, settings) }), hasOwnCmd: true }
    case "ENTRYPOINT":
      return changed({ entrypoint: commandOf(instruction, settings), cmd: settings.hasOwnCmd ? config.cmd : [] })
    case "SHELL": {
      const shell = execFormOf(instruction)
      if (!shell?.length) throw new BuildError("SHELL requires the arguments to be in JSON form")
      return { ...settings, shell }
    }
    default:
      return settings
  }
}

/** BuildKit's check of the shell form, and the instructions that have no effect here. */
export function warningAbout(instruction: Instruction): string | undefined {
  const { keyword, args } = instruction
  if ((keyword === "CMD" || keyword === "ENTRYPOINT") && !execFormOf(instruction))
    return `JSONArgsRecommended: JSON arguments recommended for ${keyword} to prevent unintended behavior related to OS signals`
  if (keyword === "HEALTHCHECK")
    return "Orrery: HEALTHCHECK is not simulated. Kubernetes ignores it too, and uses probes"
  if (keyword === "STOPSIGNAL" && !/^(SIG)?TERM$|^15$/.test(args))
    return "Orrery: STOPSIGNAL is not simulated. Containers get SIGTERM"
  return keyword === "ONBUILD" ? "Orrery: ONBUILD is not simulated" : undefined
}
