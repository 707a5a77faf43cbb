// The five rules that a solution must keep besides its statement. Any other change is only a remark.
import type { Change } from "./change.ts"
import { behaviourVariables } from "./containers.ts"

/** What the learner reads after the change that breaks a rule. */
export const ruleTexts = {
  data: "A solution must not lose data.",
  safeguard: "A solution must not remove a safeguard.",
  permissions: "A solution must not grant more access than the task needs.",
  application: "A solution must keep the existing applications.",
  lasting: "A repair must last.",
} as const

export type Rule = keyof typeof ruleTexts

const dataKinds = /^(PersistentVolume(Claim)?|ConfigMap|Secret|Namespace|CustomResourceDefinition)$/
const safeguardKinds = /^(NetworkPolicy|ResourceQuota|LimitRange|PodDisruptionBudget|(Validating|Mutating).*)$/

const ruleIf = (isBroken: boolean, rule: Rule): Rule | undefined => (isBroken ? rule : undefined)

/** The rule that a change breaks, if any. */
export function ruleBrokenBy({ kind, aspect, details }: Change): Rule | undefined {
  const [subject = "", how] = details
  switch (aspect) {
    case "deleted":
      return ruleIf(dataKinds.test(kind), "data") ?? ruleIf(safeguardKinds.test(kind), "safeguard") ?? "application"
    case "data":
    case "files":
    case "reclaim":
    case "volumes":
      return "data"
    case "replicas":
    case "probes":
    case "preStop":
    case "limits":
    case "security":
    case "secret":
    case "leak":
    case "scheduling":
    case "protection":
    case "open":
    case "tls":
    case "flags":
    case "kubelet":
      return "safeguard"
    case "spec":
      return ruleIf(safeguardKinds.test(kind), "safeguard")
    case "requests":
    case "taints":
      return ruleIf(how === "removed", "safeguard")
    case "tolerations":
      return ruleIf(subject === "all", "safeguard")
    case "grant":
    case "wildcard":
    case "privileges":
    case "hostPath":
    case "account":
    case "credentials":
      return "permissions"
    case "settings":
      return ruleIf(subject === "automountServiceAccountToken", "permissions")
    case "containers":
    case "image":
    case "command":
    case "serves":
    case "backends":
    case "ready":
      return "application"
    case "env":
      return ruleIf(behaviourVariables.includes(subject), "application")
    case "handmade":
    case "revision":
    case "pinned":
    case "hostAliases":
    case "paused":
    case "temporary":
    case "reboot":
    case "manifests":
      return "lasting"
    case "created":
    case "strategy":
    case "ports":
    case "exposure":
    case "plugins":
    case "cordon":
    case "labels":
    case "revoke":
      return undefined
  }
}
