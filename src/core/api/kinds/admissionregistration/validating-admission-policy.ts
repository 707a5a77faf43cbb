import type { IAuditAnnotation, IValidation } from "kubernetes-models/admissionregistration.k8s.io/v1"
import type { Names } from "../../cel/check-expression.ts"
import { invalid, malformed, oneOf, required, type FieldError } from "../../field-error.ts"
import { byteLength } from "../../go-text.ts"
import { defineKind } from "../../kind.ts"
import { isQualifiedName } from "../../names.ts"
import { ageColumn, integer, nameColumn } from "../columns.ts"
import { isMessage } from "../string-formats.ts"
import { expressionErrors, repeated, requiredExpression } from "./match-validation.ts"
import {
  definitionErrors,
  namesOf,
  paramKindColumn,
  policyDefaults,
  requestErrors,
  type Policy,
  type Validating,
} from "./policies.ts"

/** The ValidatingAdmissionPolicy kind. Its validation follows upstream's validateValidatingAdmissionPolicySpec. */
export const validatingAdmissionPolicy = defineKind<Validating>({
  kind: "ValidatingAdmissionPolicy",
  group: "admissionregistration.k8s.io",
  version: "v1",
  plural: "validatingadmissionpolicies",
  categories: ["api-extensions"],
  namespaced: false,
  subresources: ["status"],
  generationFrom: ["spec"],
  columns: [
    nameColumn,
    {
      ...integer<Policy>("Validations", ({ spec }) => spec?.validations?.length ?? 0),
      description: "Validations indicates the number of validation rules defined in this configuration",
    },
    paramKindColumn,
    ageColumn,
  ],
  defaults: ({ spec }) => spec && policyDefaults(spec),
  validate({ metadata, spec = {} }, old, { subresource }) {
    if (subresource === "status") return []
    const { validations = [], auditAnnotations = [] } = spec
    const errors = [...requestErrors(spec), ...definitionErrors(spec, old?.spec)]
    if (!validations.length && !auditAnnotations.length) {
      return [
        ...errors,
        ...["validations", "auditAnnotations"].map((field) =>
          required(`spec.${field}`, "validations or auditAnnotations must contain at least one item"),
        ),
      ]
    }
    return [
      ...errors,
      ...validations.flatMap((validation, i) => validationErrors(validation, `spec.validations[${i}]`, namesOf(spec))),
      ...(auditAnnotations.length > annotationsMax
        ? [
            invalid(
              "spec.auditAnnotations",
              auditAnnotations,
              `must not have more than ${annotationsMax} auditAnnotations`,
            ),
          ]
        : []),
      ...auditAnnotations.flatMap((annotation, i) =>
        annotationErrors(annotation, metadata.name, `spec.auditAnnotations[${i}]`, namesOf(spec)),
      ),
      ...repeated(
        auditAnnotations.map(({ key }) => key),
        (i) => `spec.auditAnnotations[${i}].key`,
      ),
    ]
  },
})

/** Validates one entry of `spec.validations`. Upstream: validateValidation. */
function validationErrors(
  { expression, message = "", messageExpression, reason }: IValidation,
  at: string,
  names: Names,
): FieldError[] {
  return [
    ...requiredExpression(`${at}.expression`, expression, names, ["bool"], "expression is not specified"),
    ...(messageExpression ? messageExpressionErrors(messageExpression, `${at}.messageExpression`, names) : []),
    ...malformed(`${at}.message`, message, isMessage),
    ...(reason === undefined ? [] : oneOf(`${at}.reason`, reason, ["Forbidden", "Invalid", "RequestEntityTooLarge"])),
  ]
}

function messageExpressionErrors(text: string, at: string, names: Names): FieldError[] {
  // Message expressions cannot use the authorizer.
  const { authorizer: _, ...ofMessages } = names
  return text.trim()
    ? expressionErrors(at, text, ofMessages, ["string"])
    : [invalid(at, text, "must be non-empty if specified")]
}

const annotationsMax = 20
const valueBytesMax = 5 * 1_024

/** Validates one entry of `spec.auditAnnotations`. Upstream: validateAuditAnnotation. */
const annotationErrors = (
  { key, valueExpression = "" }: Partial<IAuditAnnotation>,
  policy: string,
  at: string,
  names: Names,
): FieldError[] => [
  ...malformed(`${at}.key`, `${policy}/${key}`, isQualifiedName),
  ...annotationValueErrors(valueExpression, `${at}.valueExpression`, names),
]

function annotationValueErrors(text: string, at: string, names: Names): FieldError[] {
  const value = text.trim()
  if (!value) return [required(at, "valueExpression is not specified")]
  const errors = expressionErrors(at, value, names, ["string", "null_type"], text)
  return byteLength(value) > valueBytesMax
    ? [...errors, required(at, `must not exceed ${valueBytesMax} bytes in length`)]
    : errors
}
