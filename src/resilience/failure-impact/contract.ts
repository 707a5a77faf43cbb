import type { JsonObject } from "../../base/json.ts"
import type { Micros } from "../../base/time.ts"
import type { TrafficInput } from "../../traffic/flows.ts"

/** What a cluster can do for those who use it. */
export const abilities = ["reads", "writes", "scheduling", "healing", "traffic", "names"] as const
export type Ability = (typeof abilities)[number]

/** What was found, as the message catalogue has it: "reads/answered". */
export type Word =
  | `reads/${"answered" | "failed" | "silent"}`
  | `writes/${"made" | "failed" | "silent"}`
  | `scheduling/${"placed" | "waits" | "unfit" | "unasked"}`
  | `healing/${"replaced" | "unready" | "missing" | "unasked" | "nothing"}`
  | `traffic/${"answered" | "share" | "failed" | "nothing"}`
  | `names/${"found" | "share" | "lost" | "nothing"}`

/** Whether something works, and what was seen of it. Unknown is what there was nothing to try with. */
export interface Finding {
  readonly works: "yes" | "partly" | "no" | "unknown"
  readonly say: Word
  readonly about: JsonObject
}

export type Findings = Readonly<Record<Ability, Finding>>

/** Something is done to a machine or a process of one. */
export type MachineDeed =
  | { readonly type: "host/crash" | "host/restart"; readonly host: string }
  | {
      readonly type: "process/stop" | "process/start" | "process/hang" | "process/resume"
      readonly host: string
      readonly process: string
    }

/** What whoever measures does to the world: on the laptop, as its users, or beside its machines. */
export type Deed =
  | { readonly type: "line"; readonly run: string; readonly line: string; readonly stdin?: string }
  | TrafficInput
  | MachineDeed

/** Does all that, then lets so much time go by. */
export interface Step {
  readonly deeds: readonly Deed[]
  readonly micros: Micros
}

/** What is to be seen of the world afterwards. */
export interface Sight {
  /** "pods/default/web" */
  object(key: string): JsonObject | undefined
  list(plural: string, namespace?: string): readonly JsonObject[]
  /** What a line on the laptop has said when it had ended; undefined before. */
  line(run: string): { readonly exit: number; readonly text: string } | undefined
  /** What became of requests; `unnamed`: of those that failed, how many for want of an address. */
  flow(id: string): { readonly answered: number; readonly failed: number; readonly unnamed: number } | undefined
}

/** A measurement asks for steps and reads nothing but what is seen after each: whoever has a world drives it. */
export type Measuring<T> = Generator<Step, T, Sight>
