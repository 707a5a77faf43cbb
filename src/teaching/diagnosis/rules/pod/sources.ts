// A reference to a ConfigMap or Secret, beside what exists. A Secret's values are never read.
import { possibleWriter } from "../../../../core/api/images/assumptions.ts"
import { nameOf, textAt } from "../../../../core/base/json-path.ts"
import { defineError, type ErrorDefinition, type KnownError } from "../../errors.ts"
import {
  describe,
  fact,
  kubectl,
  listed,
  namesakeEvidence,
  pair,
  scopeCard,
  type Card,
  type Evidence,
  type Field,
} from "../../evidence.ts"
import { containerCard, containerField, type PodCase } from "../../facts/pod-case.ts"
import { podsIn } from "../../facts/pods.ts"
import { cardText, words, type Values, type Words } from "../../phrases.ts"
import { notFoundCard } from "../cards.ts"

export interface Reference {
  readonly kind: "ConfigMap" | "Secret"
  readonly name: string
  /** The field that has the name. */
  readonly nameField: Field
  readonly keys: readonly { readonly key: string; readonly label?: string; readonly field: Field }[]
}

export function referenceEvidence({ pod, ctx }: PodCase, from: Card, reference: Reference): Evidence {
  const { kind, name, nameField, keys } = reference
  const { namespace = "" } = pod.metadata
  const plural = `${kind.toLowerCase()}s`
  const source = ctx.object(`${plural}/${namespace}/${name}`)
  const named = fact(nameField.path.split(".").slice(-2).join("."), name)
  if (!source) {
    const existing = ctx
      .list(plural, namespace)
      .map(nameOf)
      .filter((each) => each !== "kube-root-ca.crt")
    return (
      namesakeEvidence(from, namespace, name, ctx.list(plural)) ?? {
        cards: [from, scopeCard(namespace)],
        rows: [pair(named, fact(words("all-of", { kind }), listed(existing, name)), false)],
        field: nameField,
        command: kubectl(`get ${plural}`, namespace),
      }
    )
  }
  const offered = Object.keys({ ...(source["data"] as object), ...(source["binaryData"] as object) })
  const used = keys.find(({ key }) => !offered.includes(key)) ?? keys[0]
  return {
    cards: [from, { kind, name }],
    rows: [
      pair(named, fact("name", name), true),
      ...(used
        ? [
            pair(
              fact(used.label ?? "key", used.key),
              fact(words("keys"), listed(offered, used.key)),
              offered.includes(used.key),
            ),
          ]
        : []),
    ],
    field: used?.field ?? nameField,
    command: describe(source),
  }
}

export function environmentReferences(it: PodCase): readonly Reference[] {
  const { env = [], envFrom = [] } = it.container
  const wholes = envFrom.flatMap(({ configMapRef, secretRef }, i): Reference[] => {
    const [kind, field] = configMapRef ? (["ConfigMap", "configMapRef"] as const) : (["Secret", "secretRef"] as const)
    const { name = "", optional = false } = configMapRef ?? secretRef ?? {}
    return optional ? [] : [{ kind, name, nameField: containerField(it, `envFrom[${i}].${field}.name`), keys: [] }]
  })
  const entries = env.flatMap(({ name: variable, valueFrom: { configMapKeyRef, secretKeyRef } = {} }): Reference[] => {
    const [kind, field] = configMapKeyRef
      ? (["ConfigMap", "configMapKeyRef"] as const)
      : (["Secret", "secretKeyRef"] as const)
    const reference = configMapKeyRef ?? secretKeyRef
    if (!reference || reference.optional) return []
    const path = `env[${variable}].valueFrom.${field}`
    const keys = [{ key: reference.key, field: containerField(it, `${path}.key`) }]
    return [{ kind, name: reference.name ?? "", nameField: containerField(it, `${path}.name`), keys }]
  })
  return [...wholes, ...entries]
}

/** The reference that an error is about, or else the container's first. */
export function environmentEvidence(it: PodCase, error?: Values): Evidence | undefined {
  const [source, entry] = [textAt(error, "source").replace(/.*\//, ""), textAt(error, "entry")]
  const reference = environmentReferences(it).find(
    ({ name, keys }) => !error || (name === source && (entry === "" || keys.some(({ key }) => key === entry))),
  )
  return reference && referenceEvidence(it, containerCard(it), reference)
}

const amongStandInsCard = cardText("notFoundAmongStandIns", '{{kind}} "{{name}}" not found. No stand-in will create it')

/** A stand-in's real program might have created the object. */
function missingSourceCard({ kind, source = "" }: Values, { pod, ctx }: PodCase): Words {
  const about = { kind: kind === "secret" ? "Secret" : "ConfigMap", name: source }
  return possibleWriter(podsIn(ctx, pod.metadata.namespace)) ? amongStandInsCard(about) : notFoundCard(about)
}

const missingSource: ErrorDefinition<PodCase> = {
  pattern: /(?<kind>configmap|secret) "(?<source>[^"]+)" not found/,
  text: "{{name}} needs the {{kind}} {{source}}, which does not exist.",
  names: { object: "source", value: "source" },
  card: missingSourceCard,
}

/** The error stays in the Pod's status until the kubelet tries again. */
const createdSource = defineError<PodCase>("cause/created-source", {
  pattern: missingSource.pattern,
  when: ({ kind, source }, { pod, ctx }) => ctx.object(`${kind}s/${pod.metadata.namespace}/${source}`) !== undefined,
  text: "The {{kind}} {{source}} exists now. {{name}} starts when the kubelet tries again.",
  isWaiting: true,
})

export const volumeSourceErrors: readonly KnownError<PodCase>[] = [
  createdSource,
  defineError("cause/missing-source", missingSource),
]

export const environmentErrors: readonly KnownError<PodCase>[] = [
  createdSource,
  defineError("cause/missing-source", { ...missingSource, gate: "environment", evidence: environmentEvidence }),
  defineError("cause/missing-key", {
    pattern: /couldn't find key (?<entry>\S+) in (?<kind>\w+) (?<source>\S+)/,
    text: "Container {{container}} needs the key {{entry}}, which {{kind}} {{source}} does not have.",
    names: { value: "entry" },
    gate: "environment",
    evidence: environmentEvidence,
  }),
]
