import type { ApiObject } from "../../core/api/meta.ts"
import type { Registry } from "../../core/api/registry.ts"
import type { ResourceType } from "../../core/api/resource-type.ts"
import type { Micros } from "../../core/base/time.ts"
import type { Claim } from "../../world/scenarios/findings/claim.ts"
import type { Reason } from "../diagnosis/cause.ts"
import type { KubectlCall } from "./command-line.ts"
import type { Advice, CoachQuestion, CommandReport, Fix, LessonReport } from "./contract.ts"

/** The machine that a command ran on. Paths are relative to the command's directory. */
export interface MachineFacts {
  /** The file that the command's kubectl reads, and the context if it names one. */
  readonly kubeconfig: { readonly path: string; readonly context: string | undefined }
  readonly programs: readonly string[]
  readonly read: (path: string) => string | undefined
  readonly list: (directory: string) => readonly string[]
  /** The names of the shell's variables; undefined if they are not known. */
  readonly variables: readonly string[] | undefined
}

/** A command, and what its author could know without looking at the cluster. */
export interface CommandSituation extends CommandReport {
  readonly hasFailed: boolean
  /** The words of each simple command in the line. */
  readonly commands: readonly (readonly string[])[]
  /** The lines entered so far, oldest first. */
  readonly entered: readonly Entered[]
  /** The text that the learner saved in the editor that the latest command opened. */
  readonly edited: string | undefined
  readonly calls: readonly KubectlCall[]
  readonly registry: Registry
  readonly machine: MachineFacts
  /** The cluster's machines that have a shell. */
  readonly nodes: readonly string[]
  readonly laptopPrograms: readonly string[]
  /** A function, because it loads the code of a node's shell. */
  readonly nodePrograms: () => readonly string[]
  readonly unsavedFiles: readonly string[]
  readonly editor: CoachQuestion["editor"]
  readonly lesson: LessonReport | undefined
}

/** A recorded command. */
export interface Entered {
  readonly at: Micros
  readonly line: string
  readonly stdin: string | undefined
}

/** The part of the history that the learner has rewound. */
export interface Future {
  readonly branch: number
  readonly end: Micros
  /** Whether that part is on the current branch. It is not once the learner has acted in the past. */
  readonly isOwnBranch: boolean
  readonly commands: readonly Entered[]
  /** The keys of the objects that its event log mentions. */
  readonly subjects: ReadonlySet<string>
}

export interface ClusterFacts {
  /** The objects of a type in all namespaces. */
  readonly objects: (type: ResourceType) => readonly ApiObject[]
  /** What keeps the object with this key from its desired state. */
  readonly blockersOf: (key: string) => readonly Reason[]
  /** The namespace of the kubeconfig's context. */
  readonly namespace: string
  readonly isPaused: boolean
  readonly future: Future | undefined
  /** The author's feedback on the lesson's current goal, while its condition does not hold. */
  readonly feedback: string | undefined
}

export interface Situation extends CommandSituation {
  readonly cluster: ClusterFacts
}

/** A rule returns nothing unless it is sure. */
export type Rule = (situation: Situation) => Advice | undefined

/** A rule that cannot see the cluster, and so cannot give away the cause of a drill. */
export type CommandRule = (situation: CommandSituation) => Advice | undefined

export const advice = (text: string, ...fixes: readonly (Fix | false | undefined)[]): Advice => ({
  text,
  fixes: fixes.filter((fix) => fix !== undefined && fix !== false),
})

/** Adds the place and the value that the advice names. */
export const claiming = (claim: Claim, given: Advice): Advice => ({ ...given, claims: [claim] })

/** Offers a line for the machine that the command ran on, unless it is the same line. */
export const insert = ({ line, host, stdin }: CommandReport, corrected: string): Fix | undefined =>
  corrected === line || stdin !== undefined ? undefined : { type: "insert", line: corrected, host }

/** Offers to undo the learner's last command. */
export function undoLast({ entered, line }: CommandSituation): Fix | undefined {
  const at = entered.findLast((each) => each.line === line)?.at
  return at === undefined ? undefined : { type: "undo", at, line }
}

const listedMax = 5

/** Names as code, for a sentence: "`a`, `b` and `c`". */
export function listed(names: readonly string[], conjunction = "and"): string {
  const shown = names.slice(0, listedMax).map((name) => `\`${name}\``)
  if (names.length > listedMax) shown.push(`${names.length - listedMax} more`)
  return shown.length < 2 ? shown.join("") : `${shown.slice(0, -1).join(", ")} ${conjunction} ${shown.at(-1)}`
}
