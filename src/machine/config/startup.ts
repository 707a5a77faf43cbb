// A component's startup environment: its flags, files and log.
import { goQuote } from "../../core/api/go-text.ts"
import { keyPairError, readBundle, type KeyPair } from "../../core/api/x509/pki.ts"
import type { Instant } from "../../core/base/instant.ts"
import { parseFlags, type Flags, type FlagTable } from "./flags.ts"
import { notSimulated, type Level } from "./klog.ts"

export interface Startup {
  /** The command line, with the program's name first. */
  readonly argv: readonly string[]
  readonly env: Readonly<Record<string, string>>
  readonly now: Instant
  readonly hostName: string
  readonly address: string
  /** Resolves a machine name or localhost to its address. Any other text is returned unchanged. */
  readonly resolve: (host: string) => string
  /** A file as the process sees it: in a container, through its volume mounts. */
  read(path: string): string | undefined
  /** The sorted paths of the files below a directory, or undefined if it does not exist. Only for services of a machine. */
  readonly filesIn?: (directory: string) => readonly string[] | undefined
  log(level: Level, text: string): void
}

/** Thrown while a component reads its configuration. Its caller logs the message and exits with 1. */
export class StartupError extends Error {
  /** Errors in the flags themselves are printed before logging is set up, as `Error: …`. */
  readonly isUsage: boolean

  constructor(message: string, isUsage = false) {
    super(message)
    this.isUsage = isUsage
  }
}

/** `prefix` is what the real component puts before the error, without the colon. */
export function fail(error: string, prefix = ""): never {
  throw new StartupError(prefix === "" ? error : `${prefix}: ${error}`)
}

export function flagsOf({ argv }: Startup, name: string, table: FlagTable): Flags {
  const flags = parseFlags(argv.slice(1), table)
  if (!flags.ok) throw new StartupError(flags.error, true)
  const { positional } = flags.value
  if (positional.some((word) => word !== ""))
    throw new StartupError(`"${name}" does not take any arguments, got [${positional.map(goQuote).join(" ")}]`, true)
  return flags.value
}

export const noSuchFile = (path: string, call = "open"): string => `${call} ${path}: no such file or directory`

export const requireFile = (startup: Startup, path: string, prefix = ""): string =>
  startup.read(path) ?? fail(noSuchFile(path), prefix)

export function requireKeyPair(startup: Startup, certificatePath: string, keyPath: string, prefix = ""): KeyPair {
  const pair = {
    certificate: requireFile(startup, certificatePath, prefix),
    key: requireFile(startup, keyPath, prefix),
  }
  const error = keyPairError(pair)
  return error ? fail(error, prefix) : pair
}

export function requireBundle(startup: Startup, path: string, prefix = ""): string {
  const bundle = requireFile(startup, path, prefix)
  return readBundle(bundle).length > 0
    ? bundle
    : fail("data does not contain any valid RSA or ECDSA certificates", prefix)
}

export function reportNotSimulated(startup: Startup, settings: readonly string[]): void {
  for (const setting of settings) startup.log("W", notSimulated(setting))
}

/** What a component that started now would log about settings that are not simulated. */
export function ignoredSettingsOf(
  startup: Omit<Startup, "log">,
  read: (startup: Startup) => unknown,
): readonly string[] {
  const lines: string[] = []
  try {
    read({ ...startup, log: (_level, text) => lines.push(text) })
  } catch (error) {
    if (!(error instanceof StartupError)) throw error
  }
  return lines.flatMap((line) => /^orrery\] (.*)/.exec(line)?.[1] ?? [])
}
