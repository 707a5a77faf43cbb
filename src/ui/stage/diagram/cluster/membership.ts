// The wires of many Services cannot be told apart. Each Service then gets a letter, which its Pods repeat.
import { groupBy } from "../../../../core/base/group.ts"
import type { TagSpan } from "../layout/content.ts"
import { withRole, type ClusterFacts } from "./facts.ts"

const wiredMax = 2
const letters = "ABCDEFGHJKLNPQRSTUVXYZ"

export const apiServerService = "services/default/kubernetes"

/** The keys of the Services that can select Pods. */
export const podServices = (facts: ClusterFacts): readonly string[] =>
  withRole(facts, "service").flatMap(({ object: { key, missing } }) =>
    key === apiServerService || missing ? [] : [key],
  )

export const hasTags = (facts: ClusterFacts): boolean => !facts.overview && podServices(facts).length > wiredMax

const letterOf = (index: number): string =>
  `${letters[index % letters.length]}${Math.floor(index / letters.length) || ""}`

/** The facts with tags on the Services and their Pods, if there are too many Services for wires. */
export function withTags(facts: ClusterFacts): ClusterFacts {
  if (!hasTags(facts)) return facts
  const { appearances, graph } = facts
  const tags = new Map<string, TagSpan>(
    podServices(facts).map((key, i) => [
      key,
      { type: "tag", text: letterOf(i), colour: appearances.get(key)?.colour, isActive: true },
    ]),
  )
  const selecting = groupBy(
    graph.edges.filter(({ type }) => type === "selects"),
    ({ to }) => to,
  )
  const tagsOf = (key: string): readonly TagSpan[] =>
    (selecting.get(key) ?? [{ from: key, state: "active" }]).flatMap(({ from, state }) => {
      const tag = tags.get(from)
      return tag ? [{ ...tag, isActive: state === "active" }] : []
    })
  return {
    ...facts,
    appearances: new Map([...appearances].map(([key, each]) => [key, { ...each, tags: tagsOf(key) }])),
  }
}
