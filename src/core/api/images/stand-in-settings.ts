// The variables with which a manifest says how a stand-in behaves, in place of what it would assume.
import { callsVariable } from "../calls/stated-calls.ts"
import type { Container } from "../kinds/core/pod/types.ts"

export const standInVariables = {
  ports: "ORRERY_LISTEN_PORT",
  startSeconds: "ORRERY_START_SECONDS",
  exitCode: "ORRERY_EXIT_CODE",
} as const

export const isStandInVariable = (name: string): boolean =>
  name === callsVariable || Object.values<string>(standInVariables).includes(name)

export interface StandInSettings {
  readonly ports: readonly number[] | undefined
  readonly startSeconds: number | undefined
  readonly exitCode: number | undefined
  /** A sentence without its full stop for each variable with an invalid value. */
  readonly problems: readonly string[]
}

const portMax = 65_535
const portsMax = 20
const startSecondsMax = 86_400
const exitCodeMax = 255

function wholeNumber(text: string, min: number, max: number): number | undefined {
  const value = /^\s*\d+\s*$/.test(text) ? Number(text) : NaN
  return value >= min && value <= max ? value : undefined
}

function portList(text: string): readonly number[] | undefined {
  const ports = text.split(",").map((each) => wholeNumber(each, 1, portMax))
  return ports.length <= portsMax && ports.every((port) => port !== undefined) ? [...new Set(ports)] : undefined
}

export function standInSettings(env: Readonly<Record<string, string | undefined>>): StandInSettings {
  const problems: string[] = []
  function read<T>(name: string, expected: string, parse: (text: string) => T | undefined): T | undefined {
    const text = env[name]
    const value = text ? parse(text) : undefined
    if (text && value === undefined) problems.push(`${name} is ignored, because it must be ${expected}`)
    return value
  }
  const { ports, startSeconds, exitCode } = standInVariables
  return {
    ports: read(ports, `a port, or up to ${portsMax} with commas between them`, portList),
    startSeconds: read(startSeconds, `a whole number from 0 to ${startSecondsMax}`, (text) =>
      wholeNumber(text, 0, startSecondsMax),
    ),
    exitCode: read(exitCode, `a whole number from 0 to ${exitCodeMax}`, (text) => wholeNumber(text, 0, exitCodeMax)),
    problems,
  }
}

/** The settings that the manifest itself has. Only the container's log states those that come from a ConfigMap. */
export const settingsInManifest = ({ env = [] }: Container): StandInSettings =>
  standInSettings(Object.fromEntries(env.map(({ name, value }) => [name, value])))

/** What a placeholder does, as a clause that follows "it". `assumed` is that clause without any settings. */
export function behaviourText(
  { ports, startSeconds, exitCode }: StandInSettings,
  finishes: boolean,
  assumed: string,
): string {
  const main =
    exitCode !== undefined
      ? `exits with code ${exitCode}, as ${standInVariables.exitCode} says`
      : ports && !finishes
        ? `listens only on ${ports.length === 1 ? "port" : "ports"} ${ports.join(", ")}, as ${standInVariables.ports} says`
        : assumed
  return startSeconds ? `${main}. It first waits ${startSeconds}s, as ${standInVariables.startSeconds} says` : main
}
