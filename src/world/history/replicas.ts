// Matches the Pods of two runs, whose generated names and addresses differ.
import { isObject, type Json } from "../../core/base/json.ts"
import type { Kernel } from "../../core/sim/kernel.ts"
import type { Body } from "../../core/sim/types.ts"
import { journalOf, type PodFacts } from "../cluster/journal/journal.ts"
import { readTracks } from "./tracks.ts"

export interface Replica extends PodFacts {
  readonly name: string
  readonly createdAt: number
  /** The position of its template among those that its workload has had. */
  readonly generation: number
  readonly isTerminating: boolean
}

/** The Pods that exist now. */
export function replicasIn(kernel: Kernel): readonly Replica[] {
  const journal = journalOf(kernel)
  const tracks = journal ? [...readTracks(journal, { hiddenNamespaces: [] }).values()] : []
  const templates = new Map<string, Set<string>>()
  return tracks.flatMap(({ key, statuses }) => {
    const last = statuses.at(-1)
    if (!last?.pod) return []
    const { pod, until, look } = last
    const known = (templates.get(pod.group) ?? new Set<string>()).add(pod.template)
    templates.set(pod.group, known)
    if (until !== Infinity) return []
    return {
      ...pod,
      name: key.slice(key.lastIndexOf("/") + 1),
      createdAt: statuses[0]?.from ?? 0,
      generation: [...known].indexOf(pod.template),
      isTerminating: look === "terminating",
    }
  })
}

export class ReplicaPairs {
  /** The name of each Pod's counterpart. A Pod keeps it, so that a repair reaches the Pod that was broken. */
  readonly #names = new Map<string, string>()

  counterpartOf(pod: Replica, others: readonly Replica[]): Replica | undefined {
    const siblings = others.filter(({ group }) => group === pod.group)
    const known = generatedSuffix.test(pod.name) ? this.#names.get(pod.uid) : pod.name
    if (known !== undefined) return siblings.find(({ name }) => name === known)
    const taken = new Set(this.#names.values())
    const differs = (other: Replica, field: keyof Replica): number => Number(other[field] !== pod[field])
    const [closest] = siblings
      .filter(({ name }) => !taken.has(name))
      .toSorted(
        (a, b) =>
          likenesses.map((field) => differs(a, field) - differs(b, field)).find((order) => order !== 0) ??
          Math.abs(a.createdAt - pod.createdAt) - Math.abs(b.createdAt - pod.createdAt),
      )
    if (closest) this.#names.set(pod.uid, closest.name)
    return closest
  }

  /** A function that turns the name or address of one of `pods` into its counterpart's, and keeps any other word. */
  renaming(pods: readonly Replica[], others: readonly Replica[]): (word: string) => string {
    const words = new Map<string, string>()
    for (const pod of pods) {
      const counterpart = this.counterpartOf(pod, others)
      if (counterpart) words.set(pod.name, counterpart.name)
      if (counterpart?.ip && pod.ip) words.set(pod.ip, counterpart.ip)
    }
    return (word) => words.get(word) ?? word
  }
}

/** What makes two Pods the same replica, the most important first. */
const likenesses = ["isTerminating", "generation", "node", "name"] as const

/** Kubernetes generates names from these characters. */
const generatedSuffix = /[bcdfghjklmnpqrstvwxz24-9]{5}$/
const nameOrAddress = /\b\d{1,3}(?:\.\d{1,3}){3}\b|[a-z\d][a-z\d-]*/g
/** These tie inputs to each other, and must stay as they are. */
const identifiers: ReadonlySet<string> = new Set(["type", "id", "run", "shell"])

/** Replaces each word of an input that could be a Pod's generated name or its address. */
export function replacePodWords(body: Body, replace: (word: string) => string): Body {
  const couldBePod = (word: string): boolean => word.includes(".") || (word.includes("-") && generatedSuffix.test(word))
  const visit = (value: Json): Json => {
    if (typeof value === "string")
      return value.replaceAll(nameOrAddress, (word) => (couldBePod(word) ? replace(word) : word))
    if (Array.isArray(value)) return value.map(visit)
    if (!isObject(value)) return value
    return Object.fromEntries(
      Object.entries(value).map(([key, each]) => [key, identifiers.has(key) ? each : visit(each ?? null)]),
    )
  }
  return visit(body as unknown as Json) as unknown as Body
}

export function podWordsIn(body: Body): ReadonlySet<string> {
  const words = new Set<string>()
  replacePodWords(body, (word) => {
    words.add(word)
    return word
  })
  return words
}
