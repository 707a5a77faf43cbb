// What the server of `orrery class`, the students' pages and the instructor's board send each other.
import { listAt } from "../../core/base/json-path.ts"
import { isObject } from "../../core/base/json.ts"
import { fingerprint } from "../../core/base/hash.ts"
import type { Score } from "../../teaching/lessons/standing.ts"
import { branchesMax } from "../../world/cluster/recording/limits.ts"
import type { HandIn } from "./class-sheet.ts"

/** The server's routes, relative to the site. */
export const classPaths = {
  /** POST a {@link JoinRequest}. The response is a {@link Joined} or a {@link Refused}. */
  join: "class/join",
  /** GET a student's own hand-in file or, for the instructor, `work/ID`. The credential is a bearer token. */
  work: "class/work",
  /** A WebSocket whose subprotocols are {@link socketProtocol}, the credential and the browser's id. */
  socket: "class/socket",
  /** The scripts and styles that a page needs while the server is away. */
  assets: "class/assets.json",
} as const

export const socketProtocol = "orrery-class.1"

export const classLimits = {
  students: 500,
  messageBytes: 5_000_000,
  studentBytes: 20_000_000,
  folderBytes: 2_000_000_000,
  /** For one student, in all their tabs. */
  messagesPerMinute: 300,
  tabsPerStudent: 8,
  /** From one address. */
  joinsPerMinute: 1_000,
}

export type ClassLimits = typeof classLimits

/** The server sends `alive` this often. A connection that is silent for three such periods is dead. */
export const aliveMillis = 5_000

/** The longest text of a failed check. */
export const failureTextMax = 600

export type Refusal =
  | "unknownCode"
  | "unknownClass"
  | "nameTaken"
  | "classFull"
  | "tooFast"
  | "tooManyTabs"
  | "otherBrowser"
  | "messageTooLarge"
  | "workTooLarge"
  | "diskFull"
  | "notStored"
  | "invalid"

export interface Refused {
  readonly type: "refused"
  readonly reason: Refusal
}

/** A new student gives the code of the class's link. One who returns gives their personal code. */
export type JoinRequest = { readonly classCode: string; readonly name: string } | { readonly code: string }

export interface Joined {
  readonly type: "joined"
  readonly name: string
  /** The student's personal code, which is their credential. */
  readonly code: string
  /** The id of this browser. Only the one that joined last can connect. */
  readonly browser: string
}

/** What the student's page says about them. Times are in milliseconds since 1970, by the sender's clock. */
export interface Report {
  /** Absent outside the course's lessons and scenarios. */
  readonly place?: Place | undefined
  readonly handRaisedAt?: number | undefined
  /** What their course home shows, by the id of the assignment. No replay has confirmed it. */
  readonly scores: Readonly<Record<string, Score>>
  /** The first answer to each prediction, by the ids of the assignment and the prediction. */
  readonly answers: Readonly<Record<string, Readonly<Record<string, string>>>>
}

export interface Place {
  readonly assignment: string
  readonly cluster: string
  /** The id of a lesson's step. "" at a lesson's ending, and in a scenario. */
  readonly step: string
  /** Whether the step is solved, or the scenario has ended. */
  readonly isDone: boolean
  readonly since: number
  /** The simulated time at which the step opened. */
  readonly openedAt: number
  /** The latest feedback on a failed check that the student was shown on this step. */
  readonly failure?: string | undefined
}

export type StudentMessage =
  | { readonly type: "report"; readonly now: number; readonly report: Report }
  /** The file has only clusters that the server lacks. It is answered by `stored` or `refused`, in order. */
  | {
      readonly type: "work"
      readonly file: HandIn
      /** Whether the page has a cluster that it cannot send. */
      readonly hasOversized: boolean
      /** Whether the page has nothing more to send. */
      readonly isLast: boolean
    }

export type ToStudent =
  | {
      readonly type: "welcome"
      /** The {@link stampOf} each stored cluster, by its id. */
      readonly stamps: Readonly<Record<string, string>>
      readonly hasWork: boolean
    }
  /** `lacksWork` answers the last message of a page, if the folder has lost work that the page did not send again. */
  | { readonly type: "stored"; readonly lacksWork?: true }
  | { readonly type: "lowerHand" }
  | { readonly type: "alive" }
  | Refused

export interface BoardStudent {
  readonly id: string
  readonly name: string
  readonly code: string
  readonly isOnline: boolean
  /** When their hand-in file was last written; undefined if they have none that can be read. */
  readonly storedAt: number | undefined
  /** Why their latest work was not stored. */
  readonly refusal: Refusal | undefined
  /** Set if their file was moved, changed or damaged, and lacks work that the server had stored. */
  readonly lacksWork?: true
  /** Its times are by the server's clock. */
  readonly report: Report
}

export interface ClassLinks {
  /** The students' link at each of the server's addresses, the most useful first. */
  readonly links: readonly string[]
  /** Whether only the server's own computer can connect. */
  readonly isLocal: boolean
  readonly folder: string
}

export type BoardMessage = { readonly type: "lowerHand" | "remove"; readonly student: string }

export type ToBoard =
  | ({ readonly type: "class"; readonly now: number; readonly students: readonly BoardStudent[] } & ClassLinks)
  | { readonly type: "changed"; readonly students: readonly BoardStudent[]; readonly removed: readonly string[] }
  | { readonly type: "alive" }
  | Refused

/** Tells the saves of one cluster apart. */
export const stampOf = (saved: object): string => fingerprint(JSON.stringify(saved), 1)

export const clusterIdMax = 200

/** The server refuses a file with any other cluster: it would not be stored as it is, or take very long to merge. */
export function isStorable(cluster: unknown): boolean {
  const { id, saved } = isObject(cluster) ? cluster : {}
  const hasId = typeof id === "string" && id.length <= clusterIdMax
  return hasId && isObject(saved) && listAt(saved, "branches").length <= branchesMax
}

/** A code as it was typed, without its hyphens, and with the letters that look like digits replaced. */
export const normalizeCode = (typed: string): string =>
  typed
    .toUpperCase()
    .replaceAll(/[^\dA-Z]/g, "")
    .replaceAll("O", "0")
    .replaceAll(/[IL]/g, "1")

/** "7K3F-92XD-QM4A" */
export const codeText = (code: string): string => code.replaceAll(/(.{4})(?=.)/g, "$1-")
