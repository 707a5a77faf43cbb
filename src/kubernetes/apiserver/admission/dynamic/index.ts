import type { AdmissionPlugin } from "../plugin.ts"
import { mutatingPolicies } from "./mutating-policies.ts"
import { validatingPolicies } from "./validating-policies.ts"
import { mutatingWebhooks, validatingWebhooks } from "./webhooks.ts"

/** The plugins that API objects configure, in upstream's order. */
export const dynamicPlugins: readonly AdmissionPlugin[] = [
  mutatingPolicies,
  mutatingWebhooks,
  validatingPolicies,
  validatingWebhooks,
]
