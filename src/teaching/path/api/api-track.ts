import { builtinRegistry } from "../../../core/api/kinds/index.ts"
import { resourcePath, type Action } from "../../../core/api/rbac/rules.ts"
import { nameOf } from "../../../core/base/json-path.ts"
import type { RequestStage } from "../../../kubernetes/apiserver/access/steps.ts"
import type { AccessReview, AuditEntry } from "../../../kubernetes/apiserver/audit.ts"
import { contextOf } from "../../diagnosis/blockers.ts"
import { evidenceOf } from "../../diagnosis/cause.ts"
import {
  alone,
  fact,
  kubectl,
  listed,
  namesakeEvidence,
  pair,
  requestCard,
  scopeCard,
  type Evidence,
} from "../../diagnosis/evidence.ts"
import type { AuditedRequest } from "../../diagnosis/facts/audit.ts"
import type { ClusterSnapshot } from "../../diagnosis/facts/snapshot.ts"
import type { GateName } from "../../diagnosis/gates.ts"
import { words, wordsOf, type Words } from "../../diagnosis/phrases.ts"
import type { DiagnosisContext } from "../../diagnosis/rule.ts"
import { whyForbidden } from "../../diagnosis/rules/access/forbidden.ts"
import { refusalEvidence, type Refused } from "../../diagnosis/rules/access/refusal-evidence.ts"
import { actionOf, stagesOf, type StageReport } from "../../diagnosis/rules/access/request-stages.ts"
import { grantEvidence, shortUser } from "../../diagnosis/rules/access/role-evidence.ts"
import type { Gate, Track } from "../contract.ts"
import { unreached } from "../tracks.ts"
import { budgetGate } from "./budget.ts"

const gateNames: Readonly<Record<RequestStage, GateName>> = {
  authentication: "authentication",
  authorization: "authorization",
  "mutating-admission": "mutation",
  validation: "validation",
  "validating-admission": "admission",
  storage: "etcd",
}

const labelOf = (action: Action, name = action.name): string =>
  `${action.verb} ${action.isResourceRequest ? [resourcePath(action), name].filter(Boolean).join(" ") : action.path}`

/** The way of one request through the API server. For an access review, it is the way of the action that it asks about. */
export function apiTrack(request: AuditedRequest, snapshot: ClusterSnapshot): Track {
  const { entry } = request
  const ctx = contextOf(snapshot)
  const track = { id: `api ${entry.event}`, subject: "api" } as const
  if (entry.review) return { ...track, label: labelOf(entry.review.action), gates: reviewGates(request, entry.review) }
  const gates = stagesOf(request).flatMap((stage) => (stage.outcome === "skipped" ? [] : gateOf(stage, request, ctx)))
  const isAuthorized = gates.some(({ name, state }) => name === "authorization" && state === "passed")
  const label = labelOf(actionOf(entry), entry.name)
  const access = gates.slice(0, 2)
  if (isAuthorized && entry.subresource === "eviction" && entry.message.includes("isruption"))
    return { ...track, label, gates: [...access, budgetGate(entry, ctx), unreached("etcd")] }
  if (entry.steps.some(({ by, outcome }) => outcome === "refused" && by.includes("escalation")))
    return { ...track, label, gates: [...gates.slice(0, 1), escalationGate(entry), unreached("etcd")] }
  const isAdmitted = !entry.steps.some(({ outcome }) => outcome === "refused")
  if (bypassesEtcd(entry) && (isAdmitted || !isAuthorized))
    return { ...track, label, gates: [...access, isAuthorized ? responseGate(entry) : unreached("response")] }
  const isRead = ["get", "list", "watch"].includes(entry.verb)
  const applies = ({ name }: Gate): boolean => !isRead || !["mutation", "validation", "admission"].includes(name)
  return {
    ...track,
    label,
    gates: gates.filter((gate) => applies(gate) || gate.state === "stopped"),
  }
}

/** The API server answers these by itself, or passes them on to a kubelet. */
const bypassesEtcd = ({ resource, subresource, reason }: AuditEntry): boolean =>
  resource.startsWith("/") ||
  (["log", "exec", "attach", "portforward", "proxy"].includes(subresource) && reason !== "NotFound")

const responseGate = ({ code, message }: AuditEntry): Gate =>
  code < 400
    ? { name: "response", state: "passed", sentences: [words("api-passed", { context: "etcd" })] }
    : {
        name: "response",
        state: "stopped",
        word: String(code),
        sentences: [words("api-failed")],
        evidence: {
          cards: [{ kind: "kube-apiserver", name: "" }],
          rows: [alone(fact(words("answers"), message), true)],
        },
      }

const escalationGate = ({ code, user, message, namespace }: AuditEntry): Gate => ({
  name: "authorization",
  state: "stopped",
  word: String(code),
  sentences: [words("escalation", { user: shortUser(user) })],
  evidence: {
    cards: [{ kind: words("request-by"), name: shortUser(user) }],
    rows: [alone(fact(words("not-held"), message.replace(/^.*?not currently held:\s*/s, "")), true)],
    command: kubectl(`auth can-i --list --as=${user}`, namespace),
  },
})

function reviewGates({ policy }: AuditedRequest, { user, action, isAllowed }: AccessReview): readonly Gate[] {
  const reasons = isAllowed ? [] : whyForbidden(policy, user, action)
  const identity = { say: "request/user", about: { user: user.name, groups: user.groups.join(", ") } }
  return [
    { name: "authentication", state: "passed", word: shortUser(user.name), sentences: [identity] },
    {
      name: "authorization",
      state: isAllowed ? "passed" : "stopped",
      word: isAllowed ? "yes" : "no",
      sentences: isAllowed
        ? [words("may", { user: shortUser(user.name), action: labelOf(action) })]
        : reasons.slice(0, 2).map(wordsOf),
      evidence: isAllowed ? grantEvidence(policy, user, action) : evidenceOf(reasons[0]),
    },
  ]
}

function gateOf({ stage, outcome, reasons }: StageReport, request: AuditedRequest, ctx: DiagnosisContext): Gate {
  const { entry, policy } = request
  const name = gateNames[stage]
  if (outcome === "unreached") return unreached(name)
  const isPassed = outcome === "passed"
  const user = { name: entry.user, groups: entry.groups }
  if (isPassed) {
    const sentences = reasons.length > 0 ? reasons.slice(0, 2).map(wordsOf) : [words("api-passed", { context: name })]
    return {
      name,
      state: "passed",
      word: passedWord(stage, entry),
      sentences,
      evidence: stage === "authorization" ? grantEvidence(policy, user, actionOf(entry)) : undefined,
    }
  }
  const stopped = { name, state: "stopped", word: String(entry.code) } as const
  if (stage === "authorization")
    return { ...stopped, sentences: reasons.slice(0, 2).map(wordsOf), evidence: evidenceOf(reasons[0]) }
  if (stage === "authentication") {
    const detail = entry.steps.find((step) => step.outcome === "refused")?.detail
    const evidence: Evidence | undefined = detail
      ? {
          cards: [{ kind: "kube-apiserver", name: "" }],
          rows: [alone(fact(words("last-log"), detail), true)],
          // A token can come from a Pod or a form, which the kubeconfig does not show.
          ...(!detail.includes("bearer token") && { command: "kubectl config view --minify" }),
        }
      : undefined
    return { ...stopped, sentences: reasons.slice(0, 1).map(wordsOf), evidence }
  }
  const refused = refusedIn(entry)
  if (stage === "storage") return { ...stopped, ...inStorage(entry, refused, ctx) }
  const by = entry.steps.findLast((step) => step.outcome === "refused")?.by ?? ""
  const sentence = words("api-refused", {
    by,
    kind: refused.card.kind,
    name: entry.name,
    context: refusalContext(stage, entry),
  })
  return { ...stopped, sentences: [sentence], evidence: refusalEvidence(entry.message, refused, ctx) }
}

function refusalContext(stage: RequestStage, { name, message }: AuditEntry): string {
  if (stage === "validation") return "invalid"
  if (message.includes("failed calling webhook")) return "webhook"
  return name === "" ? "unnamed" : ""
}

function passedWord(stage: RequestStage, { user, steps, revisions }: AuditEntry): Words | undefined {
  const own = steps.filter((step) => step.stage === stage)
  if (stage === "authentication") return shortUser(user)
  if (stage === "authorization")
    return /Role "([^"]+)"/.exec(own[0]?.detail.replace(/.*? of /, "") ?? "")?.[1] ?? own[0]?.by
  if (stage === "storage") return revisions.length > 0 ? words("stored") : undefined
  // The name of a plugin that only warns would read as the cause of a refusal on the next track.
  if (own.some(({ outcome }) => outcome === "warned")) return words("warned")
  return own.findLast(({ outcome }) => outcome === "changed")?.by
}

function refusedIn({ verb, resource, group, name, namespace, message }: AuditEntry): Refused {
  const defined = /^(\w+)(?:\.\S+ "[^"]*" is invalid| in version ")/.exec(message)?.[1]
  const kind = builtinRegistry.byName(group ? `${resource}.${group}` : resource)?.kind ?? defined
  return {
    card: { kind: kind ?? resource, name },
    namespace,
    fieldAt: (path) =>
      kind === undefined ? undefined : { kind, name, namespace, path, ...(verb === "create" && { isUnstored: true }) },
  }
}

function inStorage(entry: AuditEntry, refused: Refused, ctx: DiagnosisContext): Pick<Gate, "sentences" | "evidence"> {
  const { reason, resource, name, namespace, message } = entry
  const isAboutName = message.includes(`"${name}"`) && (reason === "NotFound" || reason === "AlreadyExists")
  if (!isAboutName)
    return {
      sentences: [words("api-failed", { context: entry.code === 409 ? "conflict" : "" })],
      evidence: refusalEvidence(message, refused, ctx),
    }
  const existing = ctx.list(resource, namespace).map(nameOf)
  const scope = scopeCard(resource === "namespaces" ? "" : namespace)
  const sentence = words(reason === "NotFound" ? "no-such-object" : "name-taken", {
    kind: refused.card.kind,
    name,
  })
  if (existing.includes(name) === (reason === "NotFound")) return { sentences: [sentence, words("no-cause-now")] }
  return {
    sentences: [sentence],
    evidence: (reason === "NotFound"
      ? namesakeEvidence(requestCard, namespace, name, ctx.list(resource))
      : undefined) ?? {
      cards: [requestCard, scope],
      rows: [
        pair(
          fact(reason === "NotFound" ? "name" : words("new-name"), name),
          fact(resource, listed(existing, name)),
          false,
        ),
      ],
      command: kubectl(`get ${resource}`, resource === "namespaces" ? "" : namespace),
    },
  }
}
