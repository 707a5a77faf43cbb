import { glossary, type GlossaryEntry } from "../../../messages/glossary.ts"
import { textOf } from "../../../messages/format.ts"

/** An entry as the course has translated it. */
const translated = (entry: GlossaryEntry): GlossaryEntry => ({
  ...entry,
  term: textOf(`terms>${entry.id}>term`, { defaultValue: "" }) || entry.term,
  definition: textOf(`terms>${entry.id}>definition`, { defaultValue: "" }) || entry.definition,
})

const normalize = (text: string): string => text.toLowerCase().replaceAll(/[\s-]/g, "")

const componentIds = new Map([
  ["kube-apiserver", "api-server"],
  ["kube-controller-manager", "controller-manager"],
  ["kube-scheduler", "scheduler"],
  ["containerd", "container-runtime"],
])

/** The entry for a glossary id ("replica-set"), a kind ("ReplicaSet") or a component ("kube-scheduler"). */
export function findTerm(name: string): GlossaryEntry | undefined {
  const requested = normalize(componentIds.get(name) ?? name)
  const entry = glossary.find(({ id }) => normalize(id) === requested)
  return entry && translated(entry)
}

/** The entries that match a query: the exact term, then terms that contain it, then definitions that do. */
export function searchGlossary(query: string): readonly GlossaryEntry[] {
  const requested = normalize(query)
  const phrase = query.trim().toLowerCase()
  const entries = glossary.map(translated)
  return [
    ...new Set([
      ...entries.filter(({ term }) => normalize(term) === requested),
      ...entries.filter(({ term }) => normalize(term).includes(requested)),
      ...entries.filter(({ definition }) => definition.toLowerCase().includes(phrase)),
    ]),
  ]
}
