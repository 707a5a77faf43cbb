import { glossary, type GlossaryEntry } from "../../messages/glossary.ts"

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
  return glossary.find(({ id }) => normalize(id) === requested)
}

/** The entries that match a query: the exact term, then terms that contain it, then definitions that do. */
export function searchGlossary(query: string): readonly GlossaryEntry[] {
  const requested = normalize(query)
  const phrase = query.trim().toLowerCase()
  return [
    ...new Set([
      ...glossary.filter(({ term }) => normalize(term) === requested),
      ...glossary.filter(({ term }) => normalize(term).includes(requested)),
      ...glossary.filter(({ definition }) => definition.toLowerCase().includes(phrase)),
    ]),
  ]
}
