import type { IRoleBinding, ISubject } from "kubernetes-models/rbac.authorization.k8s.io/v1"
import { equalJson } from "../../../base/json.ts"
import {
  invalid,
  malformed,
  notSupported,
  oneOf,
  required,
  requiredFormat,
  type FieldError,
} from "../../field-error.ts"
import type { ColumnOptions } from "../../kind.ts"
import type { Served } from "../../meta.ts"
import { isPathSegment, isSubdomain } from "../../names.ts"
import { ageColumn, nameColumn, wide } from "../columns.ts"
import { internalForm } from "../internal-form.ts"
import type { Rules } from "../rules.ts"

const group = "rbac.authorization.k8s.io"

type Binding = Served<IRoleBinding>

/** The defaulting and validation that RoleBindings and ClusterRoleBindings share. */
export const roleBindingRules = (isNamespaced: boolean): Rules<Binding> => ({
  defaults({ roleRef, subjects = [] }) {
    roleRef.apiGroup ||= group
    for (const subject of subjects) if (subject.kind === "User" || subject.kind === "Group") subject.apiGroup ||= group
  },
  validate({ roleRef, subjects = [] }, old) {
    return [
      ...oneOf("roleRef.apiGroup", roleRef.apiGroup, [group]),
      ...oneOf("roleRef.kind", roleRef.kind, isNamespaced ? ["Role", "ClusterRole"] : ["ClusterRole"]),
      ...requiredFormat("roleRef.name", roleRef.name, isPathSegment),
      ...subjects.flatMap((subject, i) => subjectErrors(subject, isNamespaced, `subjects[${i}]`)),
      ...(old && !equalJson({ ...roleRef }, { ...old.roleRef })
        ? [invalid("roleRef", internalForm("RoleRef", roleRef), "cannot change roleRef")]
        : []),
    ]
  },
})

/** Validates one subject of a binding. Upstream: ValidateRoleBindingSubject. */
function subjectErrors({ kind, name, namespace, apiGroup }: ISubject, isNamespaced: boolean, at: string): FieldError[] {
  const errors = name ? [] : [required(`${at}.name`)]
  if (kind === "User" || kind === "Group") return [...errors, ...oneOf(`${at}.apiGroup`, apiGroup, [group])]
  if (kind !== "ServiceAccount")
    return [...errors, notSupported(`${at}.kind`, kind, ["ServiceAccount", "User", "Group"])]
  return [
    ...errors,
    ...(name ? malformed(`${at}.name`, name, isSubdomain) : []),
    ...(apiGroup ? [notSupported(`${at}.apiGroup`, apiGroup, [""])] : []),
    ...(isNamespaced || namespace ? [] : [required(`${at}.namespace`)]),
  ]
}

type RoleBinding = Served<IRoleBinding>

const subjects = ({ subjects: all = [] }: RoleBinding, kind: string): string =>
  all
    .filter((subject) => subject.kind === kind)
    .map(({ namespace, name }) => (kind === "ServiceAccount" ? `${namespace ?? ""}/${name}` : name))
    .join(", ")

/** The columns of a RoleBinding or ClusterRoleBinding. `what` names the kind in their descriptions. */
export const roleBindingColumns = (what: string): readonly ColumnOptions<RoleBinding>[] => [
  nameColumn,
  { name: "Role", of: ({ roleRef }) => `${roleRef.kind}/${roleRef.name}` },
  ageColumn,
  { ...wide<RoleBinding>("Users", (object) => subjects(object, "User")), description: `Users in the ${what}` },
  { ...wide<RoleBinding>("Groups", (object) => subjects(object, "Group")), description: `Groups in the ${what}` },
  {
    ...wide<RoleBinding>("ServiceAccounts", (object) => subjects(object, "ServiceAccount")),
    description: `ServiceAccounts in the ${what}`,
  },
]
