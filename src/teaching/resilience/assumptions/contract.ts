// A manifest is written for a cluster that has things which ours lacks. The test supplies them, and lists each as an
// assumption. When the text has no fault, the reader's problem is one of these.
import type { Field } from "../../diagnosis/evidence.ts"
import type { GateName } from "../../diagnosis/gates.ts"

/** What a reader can see on their own cluster. */
export const symptoms = [
  "refused",
  "pending",
  "creating",
  "image",
  "config",
  "crash",
  "memory",
  "unready",
  "unreachable",
] as const

export type Symptom = (typeof symptoms)[number]

export interface Assumption {
  /** It stays the same while the text is edited elsewhere. */
  readonly id: string
  /** Backticks mark code. */
  readonly text: string
  /** It shows whether the assumption holds on the reader's cluster. */
  readonly command?: string | undefined
  /** What the reader would see if it does not hold, the likeliest first. */
  readonly symptoms: readonly Symptom[]
  /** The fields that depend on it. */
  readonly fields: readonly Field[]
  /** The gate that their objects pass only because of it, and its word there. */
  readonly gate?: { readonly name: GateName; readonly word: string } | undefined
  /** Set if something in the text suggests that it does not hold. */
  readonly isSuspect?: boolean | undefined
  /** Set if a program gets other data or other neighbors here than it really has, and so may behave differently. */
  readonly changesInput?: boolean
  /** What the reader can do: withdraw it, or state the real value. Absent if the opposite cannot be simulated. */
  readonly control?: "withdraw" | "port" | "seconds" | "exitCode" | undefined
}

/** The reader's changes, by the assumption's ID: false withdraws it, and a number is the real value. */
export type Choices = Readonly<Record<string, false | number>>

/** Those that would cause the symptom come first, and among them the suspects. */
export function rankedFor<T extends Pick<Assumption, "symptoms" | "isSuspect">>(
  symptom: Symptom | undefined,
  all: readonly T[],
): readonly T[] {
  const rankOf = ({ symptoms: own, isSuspect }: T): number => {
    const place = symptom === undefined ? 0 : own.indexOf(symptom)
    return (place < 0 ? 100 : place) + (isSuspect ? 0 : 10)
  }
  return all.toSorted((a, b) => rankOf(a) - rankOf(b))
}
