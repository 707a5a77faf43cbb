import type { IMutatingWebhookConfiguration } from "kubernetes-models/admissionregistration.k8s.io/v1"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { webhookColumns, webhookRules } from "./webhooks.ts"

export const mutatingWebhookConfiguration = defineKind<Served<IMutatingWebhookConfiguration>>({
  kind: "MutatingWebhookConfiguration",
  group: "admissionregistration.k8s.io",
  version: "v1",
  plural: "mutatingwebhookconfigurations",
  categories: ["api-extensions"],
  namespaced: false,
  generationFrom: ["webhooks"],
  columns: webhookColumns,
  ...webhookRules(true),
})
