import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { conditionOf, nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { defineCause, type Reason } from "../cause.ts"
import { bounded, isDeleting, sinceOf, type DiagnosisContext, type Rule, type Subject } from "../rule.ts"
import { componentOutage } from "./node/components.ts"

const holdsObjects = defineCause("not/namespace-holds", {
  text: {
    one: "{{count}} object is still in {{name}}.",
    other: "{{count}} objects are still in {{name}}.",
  },
})
const objectLeft = defineCause("not/remains", {
  text: "{{kind}} {{name}} still exists.",
  isWaiting: true,
})
const cleanupFailed = defineCause("not/namespace-failed", {
  text: "The namespace controller could not delete the contents of {{name}}: {{message}}",
})
const emptied = defineCause("not/namespace-empty", {
  text: "{{name}} is empty. The namespace controller will finalize it when it next reconciles.",
  isWaiting: true,
})

/** The conditions in which the namespace controller reports failures. */
const findings: readonly string[] = [
  "NamespaceDeletionDiscoveryFailure",
  "NamespaceDeletionGroupVersionParsingFailure",
  "NamespaceDeletionContentFailure",
]

/** A namespace stuck in Terminating: the objects still in it, and what blocks their deletion. */
export const namespaceDeletion: Rule = {
  kinds: ["Namespace"],
  reasons(subject, ctx) {
    if (!isDeleting(subject)) return []
    const { key, name, object } = subject
    const since = sinceOf(ctx, textAt(object, "metadata", "deletionTimestamp"))
    const outage = componentOutage(ctx, "kube-controller-manager")
    const left = contents(subject, ctx)
    return [
      ...(outage ? [outage] : []),
      ...(left.length > 0
        ? [
            holdsObjects({ name, count: left.length }, key, {
              since,
              reasons: bounded(left, ([eachKey, each]) => [
                objectLeft({ name: nameOf(each), kind: textAt(each, "kind") }, eachKey, {
                  reasons: ctx.blockersOf(eachKey),
                }),
              ]),
            }),
          ]
        : []),
      ...findings.flatMap((type): readonly Reason[] => {
        const condition = conditionOf(object, type)
        return textAt(condition, "status") === "True"
          ? [
              cleanupFailed({ name, message: textAt(condition, "message") }, key, {
                since: sinceOf(ctx, textAt(condition, "lastTransitionTime")),
              }),
            ]
          : []
      }),
      ...(left.length === 0 && !outage ? [emptied({ name }, key, { since })] : []),
    ]
  },
}

/** The objects in the namespace, except Events, each with its key. */
function contents({ name }: Subject, ctx: DiagnosisContext): readonly (readonly [key: string, object: JsonObject])[] {
  const builtIn = builtinRegistry.kinds
    .filter(({ namespaced, view, verbs, kind }) => namespaced && !view && verbs.includes("delete") && kind !== "Event")
    .map(({ plural }) => plural)
  const custom = ctx
    .list("customresourcedefinitions")
    .filter((definition) => textAt(definition, "spec", "scope") === "Namespaced")
    .map(nameOf)
  return [...builtIn, ...custom].flatMap((plural) =>
    ctx.list(plural, name).map((object) => [`${plural}/${name}/${nameOf(object)}`, object] as const),
  )
}
