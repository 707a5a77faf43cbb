// A reference to a ConfigMap or Secret, beside what exists. A Secret's values are never read.
import { nameOf } from "../../../../core/base/json-path.ts"
import type { Card, Evidence, Field } from "../../../path/contract.ts"
import { describe, fact, kubectl, listed, pair, scopeCard, namesakeEvidence, words } from "../../evidence.ts"
import { causeValue, containerCard, containerField, type PodCase } from "../../facts/pod-case.ts"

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

export function environmentEvidence(it: PodCase): Evidence | undefined {
  const [source, entry] = [causeValue(it, "source").replace(/.*\//, ""), causeValue(it, "entry")]
  const reference = environmentReferences(it).find(
    ({ name, keys }) => !it.cause || (name === source && (entry === "" || keys.some(({ key }) => key === entry))),
  )
  return reference && referenceEvidence(it, containerCard(it), reference)
}
