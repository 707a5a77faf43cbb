// The stages of a request in the API server, from its audit entry.
import { pathAction, resourceAction, type Action } from "../../../../core/api/rbac/rules.ts"
import {
  refusingStage,
  requestStages,
  type RequestStage,
  type RequestStep,
} from "../../../../kubernetes/apiserver/access/steps.ts"
import type { AuditEntry } from "../../../../kubernetes/apiserver/audit.ts"
import { defineCause, reason, type Reason } from "../../cause.ts"
import type { AuditedRequest } from "../../facts/audit.ts"
import { whyForbidden } from "./forbidden.ts"

const refusedBy = defineCause("not/refused-by", {
  text: "{{by}} refused the request, at {{stage}}.",
  role: "effect",
})
const refusedAt = defineCause("not/refused-at", {
  text: "The request by {{user}} to {{verb}} {{resource}} was refused at {{stage}}.",
})

export interface StageReport {
  readonly stage: RequestStage
  /** `skipped`: the stage does not apply to a read. `unreached`: an earlier stage refused the request. */
  readonly outcome: "passed" | "refused" | "skipped" | "unreached"
  readonly reasons: readonly Reason[]
}

export function actionOf({ verb, group, resource, subresource, namespace, name }: AuditEntry): Action {
  if (resource.startsWith("/")) return pathAction(verb, resource)
  // The name of a new object is in the body, which authorization does not read.
  const isNamed = verb !== "create" || subresource !== ""
  return resourceAction({ verb, apiGroup: group, resource, subresource, namespace, name: isNamed ? name : "" })
}

const readVerbs = ["get", "list", "watch"]
const writeStages: readonly RequestStage[] = ["mutating-admission", "validation", "validating-admission"]

export function stagesOf(request: AuditedRequest): readonly StageReport[] {
  const { code, steps, verb, message } = request.entry
  const refusing = code >= 400 ? refusingStage(steps, code) : undefined
  const last = refusing ? requestStages.indexOf(refusing) : requestStages.length
  return requestStages.map((stage, i): StageReport => {
    if (i > last) return { stage, outcome: "unreached", reasons: [] }
    const reasons = passedReasons(stage, request.entry)
    if (i === last)
      return { stage, outcome: "refused", reasons: [...reasons, ...refusalReasons(stage, request, message)] }
    return { stage, outcome: readVerbs.includes(verb) && writeStages.includes(stage) ? "skipped" : "passed", reasons }
  })
}

function passedReasons(stage: RequestStage, { steps, user, groups, code, revisions }: AuditEntry): readonly Reason[] {
  const own = steps.filter((step) => step.stage === stage && step.outcome !== "refused").map(stepReason)
  if (stage === "authentication" && code !== 401)
    return [reason("request/user", { user, groups: groups.join(", ") }, ""), ...own]
  const revision = revisions.at(-1)
  return stage === "storage" && revision !== undefined ? [...own, reason("request/stored", { revision }, "")] : own
}

function stepReason({ stage, by, outcome, detail }: RequestStep): Reason {
  if (stage === "authentication") return reason("request/impersonated", { user: detail }, "")
  if (stage === "storage") return reason("request/encrypted", { detail }, "")
  if (stage === "authorization") return reason("request/authorized", { context: by.replace("system:", ""), detail }, "")
  return reason("request/step", { context: outcome, by, detail }, "")
}

function refusalReasons(stage: RequestStage, { entry, policy }: AuditedRequest, message: string): readonly Reason[] {
  const step = entry.steps.find(({ outcome }) => outcome === "refused")
  if (entry.code === 401 && stage === "authentication")
    return [
      reason("request/bad-credentials", {}, ""),
      ...(step?.detail ? [reason("request/logged", { detail: step.detail }, "")] : []),
    ]
  if (step?.stage === "storage") return [reason("request/undecryptable", { detail: step.detail }, "")]
  if (stage === "authorization" && !entry.groups.includes("system:nodes"))
    return whyForbidden(policy, { name: entry.user, groups: entry.groups }, actionOf(entry))
  const isAdmission = step && stage.endsWith("admission")
  return [
    isAdmission
      ? reason("request/step", { context: "refused", by: step.by, detail: message }, "")
      : reason("request/message", { message }, ""),
  ]
}

/** Which stage refused a request, with that stage's reasons below it. */
export function whyRefused(request: AuditedRequest): readonly Reason[] {
  const { user, verb, resource, subresource, answeredAt } = request.entry
  const step = request.entry.steps.find(({ outcome, stage }) => outcome === "refused" && stage.endsWith("admission"))
  // The caller quotes an admission plugin's message already.
  if (step) return [refusedBy({ by: step.by, stage: step.stage.replace("-", " ") }, "")]
  const about = { user, verb, resource: subresource === "" ? resource : `${resource}/${subresource}` }
  return stagesOf(request)
    .filter(({ outcome }) => outcome === "refused")
    .map(({ stage, reasons }) =>
      refusedAt({ ...about, stage: stage.replace("-", " ") }, "", { since: answeredAt, reasons }),
    )
}
