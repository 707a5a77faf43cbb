// Evidence shows why a gate stops something, usually as two values that do not agree. These are its pieces.
import { lastAppliedAnnotation } from "../../commands/kubectl/last-applied.ts"
import type { Pod } from "../../core/api/kinds/core/pod/types.ts"
import type { Labels } from "../../core/api/selectors.ts"
import { nameOf, textAt } from "../../core/base/json-path.ts"
import type { JsonObject } from "../../core/base/json.ts"
import { nearest } from "../../core/base/spelling.ts"
import { isChangedByCommand } from "./changed-by-command.ts"
import { words, type Words } from "./phrases.ts"

export interface Evidence {
  readonly cards: readonly [Card] | readonly [Card, Card]
  readonly rows: readonly Row[]
  /** What to change. */
  readonly field?: Field | undefined
  /** It shows the same on a real cluster. */
  readonly command?: string | undefined
}

export interface Card {
  readonly kind: Words
  readonly name: string
}

/** One value on each card that must agree, or a value on only one of them. */
export interface Row {
  readonly left?: Fact
  readonly right?: Fact
  readonly isWrong: boolean
}

export interface Fact {
  readonly label: Words
  readonly value: Words
}

export interface Field {
  readonly kind: string
  readonly name: string
  /** "" for an object without one. */
  readonly namespace: string
  /** Such as "spec.template.spec.containers[web].image". An item of a list is given by its name or its index. */
  readonly path: string
  /** The manifest that was last applied, as JSON. It tells apart the files that have an object of this name. */
  readonly applied?: string | undefined
  /** Set if the object was refused, so that only a manifest can have the field. */
  readonly isUnstored?: true
  /** Set if a command has changed it, so that a manifest does not have its value. */
  readonly isChangedByCommand?: true
  /** Its line, if the text that has it is known. */
  readonly line?: number | undefined
}

export const notSet: Words = words("not-set")
const none: Words = words("none")

const valueLengthMax = 240

/** An error that wraps others has its cause at the end. */
const shortened = (text: string): string =>
  `${text.slice(0, valueLengthMax / 3)} … ${text.slice((-2 * valueLengthMax) / 3)}`

/** An empty value reads "not set". */
export function fact(label: Words, value: Words | number | boolean | undefined): Fact {
  if (typeof value === "object") return { label, value }
  const text = String(value ?? "").trim()
  return { label, value: text.length > valueLengthMax ? shortened(text) : text || notSet }
}

export const pair = (left: Fact, right: Fact, agrees: boolean): Row => ({ left, right, isWrong: !agrees })
export const alone = (left: Fact, isWrong = false): Row => ({ left, isWrong })

const listedMax = 6

/** The one that is spelt most like `requested` comes first, so that it is never left out. */
export function listed(values: Iterable<string | number>, requested = ""): Words {
  const all = [...new Set([...values].map(String))]
  const first = all.includes(requested) ? requested : nearest(requested, all)
  const inOrder = all.length > listedMax && first !== undefined ? [...new Set([first, ...all])] : all
  return inOrder.slice(0, listedMax).join(", ") + (all.length > listedMax ? ", …" : "") || none
}

export const labelTexts = (labels: Labels | undefined): readonly string[] =>
  Object.entries(labels ?? {}).map(([key, value]) => `${key}=${value}`)

const addedLabel = /-hash=|^controller-|^topology\.kubernetes\.io\/|kubernetes\.io\/pod-/

/** Without those that Kubernetes has added. */
export const ownLabels = (labels: Labels | undefined): readonly string[] =>
  labelTexts(labels).filter((label) => !addedLabel.test(label))

export const cardOf = (object: JsonObject): Card & { readonly kind: string } => ({
  kind: textAt(object, "kind"),
  name: nameOf(object),
})

export const requestCard: Card = { kind: words("request"), name: "" }

/** A namespace, or the cluster for "". */
export const scopeCard = (namespace = ""): Card =>
  namespace === "" ? { kind: words("cluster"), name: "" } : { kind: "Namespace", name: namespace }

export const fieldOf = (object: JsonObject, path: string): Field => ({
  kind: textAt(object, "kind"),
  name: nameOf(object),
  namespace: textAt(object, "metadata", "namespace"),
  path,
  applied:
    object["kind"] === "Secret"
      ? undefined
      : textAt(object, "metadata", "annotations", lastAppliedAnnotation) || undefined,
  ...(isChangedByCommand(object, path) && { isChangedByCommand: true }),
})

export const kubectl = (words: string, namespace = ""): string =>
  `kubectl ${words}${namespace === "" || namespace === "default" ? "" : ` -n ${namespace}`}`

export const describe = (object: JsonObject): string =>
  kubectl(`describe ${textAt(object, "kind").toLowerCase()} ${nameOf(object)}`, textAt(object, "metadata", "namespace"))

/** A reference, beside the object of that name in another namespace. Undefined if no namespace has one. */
export function namesakeEvidence(
  from: Card,
  namespace: string,
  name: string,
  all: readonly JsonObject[],
): Evidence | undefined {
  const namesake = all.find((each) => nameOf(each) === name)
  const other = textAt(namesake, "metadata", "namespace")
  if (!namesake || other === namespace) return undefined
  return {
    cards: [from, cardOf(namesake)],
    rows: [
      pair(fact("name", name), fact("name", name), true),
      pair(fact("namespace", namespace), fact("namespace", other), false),
    ],
    command: `kubectl get ${textAt(namesake, "kind").toLowerCase()} -A`,
  }
}

/** Many images have no netstat. An ephemeral container shares the Pod's network. */
export const showOpenPorts = ({ metadata }: Pod): string =>
  `${kubectl(`debug ${metadata.name}`, metadata.namespace)} -it --image=busybox -- netstat -ltn`
