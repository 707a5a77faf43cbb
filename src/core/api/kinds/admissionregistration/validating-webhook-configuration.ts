import type { IValidatingWebhookConfiguration } from "kubernetes-models/admissionregistration.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { webhookColumns, webhookRules } from "./webhooks.ts"

export const validatingWebhookConfiguration = defineKind<Served<IValidatingWebhookConfiguration>>({
  kind: "ValidatingWebhookConfiguration",
  group: "admissionregistration.k8s.io",
  version: "v1",
  plural: "validatingwebhookconfigurations",
  categories: ["api-extensions"],
  namespaced: false,
  generationFrom: ["webhooks"],
  columns: webhookColumns,
  ...webhookRules(false),
})
