// Reviews what a learner has changed. A failed check shows a symptom, and its cause is often a change without effect.
import type { ApiObject } from "../../../core/api/meta.ts"
import type { Reason } from "../../diagnosis/cause.ts"
import { ineffectiveValues } from "./helm.ts"
import {
  emptySelection,
  hostsWithoutFallthrough,
  servicePortInPolicy,
  shortExternalName,
  splitPeer,
} from "./network.ts"
import {
  editedReplica,
  notMounted,
  otherRegistry,
  overridden,
  overriddenSource,
  pullSecretForOtherRegistry,
  unknownLabel,
  unknownNodeLabel,
  unmountedVolume,
} from "./pod-templates.ts"
import { clusterResourceInNamespace, differentKeys, mismatchedKey, missingTargets, unusedObject } from "./references.ts"
import type { ObjectRule, ReviewContext } from "./work.ts"

/** The rules that most surely point at a mistake come first. */
const rules: readonly ObjectRule[] = [
  missingTargets,
  mismatchedKey,
  editedReplica,
  clusterResourceInNamespace,
  ineffectiveValues,
  shortExternalName,
  hostsWithoutFallthrough,
  pullSecretForOtherRegistry,
  unknownNodeLabel,
  emptySelection,
  servicePortInPolicy,
  splitPeer,
  unmountedVolume,
  overriddenSource,
]

/** `feedback` is the check's own. A kind that it names may be all that the task asks for, and then needs no user. */
export function reviewObjects(objects: readonly ApiObject[], ctx: ReviewContext, feedback: string): readonly Reason[] {
  const mistakes = rules.flatMap((rule) => objects.flatMap((object) => rule(object, ctx)))
  if (mistakes.length > 0) return mistakes
  return objects
    .filter(({ kind }) => !new RegExp(`\\b${kind}s?\\b`).test(feedback))
    .flatMap((object) => unusedObject(object, ctx))
}

/** The fields that a remark is about, where its values do not name them. */
const fields: Readonly<Record<string, readonly string[]>> = {
  [notMounted.key]: ["volumes", "volumeMounts", "file"],
  [differentKeys.key]: ["env"],
  [overridden.key]: ["env", "envFrom"],
  [unknownLabel.key]: ["affinity", "nodeSelector", "node"],
  [otherRegistry.key]: ["imagePullSecrets"],
}

export const fieldsOf = ({ say }: Reason): readonly string[] => fields[say] ?? []
