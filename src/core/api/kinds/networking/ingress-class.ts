import type { IIngressClass } from "kubernetes-models/networking.k8s.io/v1"
import { forbidden, malformed, notSupported, required, tooLong, type FieldError } from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { immutable } from "../../metadata.ts"
import { isLabel } from "../../names.ts"
import { isDefaultClass } from "../../rules/default-class.ts"
import { domainPath } from "../../rules/domain-path.ts"
import { ageColumn, nameColumn } from "../columns.ts"
import { objectErrors } from "./reference-validation.ts"

type IngressClass = Served<IIngressClass>
type Parameters = NonNullable<NonNullable<IngressClass["spec"]>["parameters"]>

const controllerBytesMax = 250

export const ingressClass = defineKind<IngressClass>({
  kind: "IngressClass",
  group: "networking.k8s.io",
  version: "v1",
  plural: "ingressclasses",
  namespaced: false,
  generationFrom: ["spec"],
  notSimulated: { "spec.parameters": "ingress-nginx does not use IngressClass parameters" },
  columns: [
    {
      ...nameColumn,
      of: (ingressClass) => ingressClass.metadata.name + (isDefaultClass(ingressClass) ? " (default)" : ""),
    },
    {
      name: "Controller",
      description: "Controller that is responsible for handling this class",
      of: ({ spec }) => spec?.controller ?? "",
    },
    {
      name: "Parameters",
      description: "A reference to a resource with additional parameters",
      of: ({ spec }) =>
        spec?.parameters
          ? `${spec.parameters.kind}${spec.parameters.apiGroup === undefined ? "" : `.${spec.parameters.apiGroup}`}/${spec.parameters.name}`
          : "<none>",
    },
    ageColumn,
  ],
  defaults({ spec }) {
    if (spec?.parameters) spec.parameters.scope ??= "Cluster"
  },
  validate({ spec }, old) {
    const { controller = "", parameters } = spec ?? {}
    return [
      ...(old ? immutable("spec.controller", controller, old.spec?.controller ?? "") : []),
      ...(byteLength(controller) > controllerBytesMax ? [tooLong("spec.controller", controllerBytesMax)] : []),
      ...domainPath("spec.controller", controller),
      ...(parameters ? parametersErrors(parameters, "spec.parameters") : []),
    ]
  },
})

function parametersErrors(parameters: Parameters, at: string): FieldError[] {
  const { scope, namespace } = parameters
  const errors = objectErrors(parameters, at)
  if (scope === "Namespace")
    return [
      ...errors,
      ...(namespace === undefined
        ? [required(`${at}.namespace`, "`parameters.scope` is set to 'Namespace'")]
        : malformed(`${at}.namespace`, namespace, isLabel)),
    ]
  if (scope !== "Cluster") return [...errors, notSupported(`${at}.scope`, scope, ["Cluster", "Namespace"])]
  return namespace === undefined
    ? errors
    : [...errors, forbidden(`${at}.namespace`, "`parameters.scope` is set to 'Cluster'")]
}
