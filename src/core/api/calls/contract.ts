import type { Labels } from "../selectors.ts"
import type { Source } from "../variables.ts"

/** The place in a manifest that has an address. */
export type Origin = {
  readonly type: "variable" | "command" | "file"
  /** The variable, "command" or "args", or the file's key in its source. */
  readonly name: string
  /** Such as "env[DB_URL].value", "args[2]" or "data[app.conf]". It is a field of `source`, or else of the container. */
  readonly field: string
  readonly source?: Source
  /** In a file, counted from 1. */
  readonly line?: number
  /** Set if the container gets the whole source, so that the address may be meant for another workload. */
  readonly isBulk?: true
}

/** One line of a text that a container is given. */
export interface Line {
  readonly text: string
  /** The keys that enclose it, outermost first. */
  readonly parents: readonly string[]
  /** A host and a port belong together only within one block, such as a YAML mapping or all the variables. */
  readonly block: string
  readonly origin: Origin
}

export const variablesBlock = "variables"
/** The block of the arguments, and the start of those of a script's commands. */
export const commandBlock = "command"

/** Longer lines are data or minified code. */
export const lineLengthMax = 4_000

/** A database or a queue gets only a connection. */
export type Protocol = "http" | "https" | "connection"

/** An address that a container is given, as its text shows it. */
export type Address = {
  readonly host: string
  readonly port?: number
  readonly protocol?: Protocol
  readonly path?: string
  /** The variable, flag or key that it is the value of, with the keys above that. */
  readonly setting: string
  readonly origin: Origin
  /** Set for a word that is an address only if a Service has that name. */
  readonly isWord?: true
  /** Set if the container's command refers to its variable. */
  readonly isInCommand?: true
}

export const callKinds = ["needed", "optional", "start", "unused", "outside"] as const
export type CallKind = (typeof callKinds)[number]

/** An entry of ORRERY_CALLS. */
export type StatedCall = {
  /** As it was written. It may be the name of a variable that has an address. */
  readonly name: string
  readonly address?: Pick<Address, "host" | "port" | "protocol" | "path">
  readonly kind: CallKind
}

/** What decides a container's calls, apart from the cluster around it. */
export type Caller = {
  readonly namespace: string
  /** The name of its Deployment or other controller, or else of its Pod. */
  readonly workload: string
  readonly container: string
  /** "init" and "job" finish. A "sidecar" declares no port, although another container of its Pod does. */
  readonly role: "main" | "sidecar" | "init" | "job"
  readonly labels: Labels
  readonly addresses: readonly Address[]
  readonly stated: readonly StatedCall[]
  /** A sentence without its full stop for each entry of ORRERY_CALLS that is ignored. */
  readonly problems: readonly string[]
}

export type ServiceName = { readonly namespace: string; readonly name: string }

/** With port 0, the host is only looked up. */
export type Target = { readonly host: string; readonly port: number }

export interface Call {
  readonly kind: CallKind
  /** Alternatives, such as the members of a replica set. The call succeeds if one of them answers. */
  readonly targets: readonly [Target, ...Target[]]
  readonly protocol: Protocol
  readonly path: string
  /** The Service that the first target names, which need not exist. Absent if it cannot be a Service's name. */
  readonly service?: ServiceName
  /** The address of the first target. */
  readonly address: Address
  /** The entry of ORRERY_CALLS that gives its kind, if any, without that kind. */
  readonly statedAs?: string
  /** The Service that its setting had before, if only that makes it count as a call in the cluster. */
  readonly replaces?: ServiceName
}
