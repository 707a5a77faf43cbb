// Whether a program may use the Kubernetes API. A stand-in makes no requests, so only the text can be judged.
import { listAt, nameOf, textAt } from "../../../core/base/json-path.ts"
import type { JsonObject } from "../../../core/base/json.ts"
import { isTypoOf } from "../../../core/base/spelling.ts"
import { kindOf, namespaceOf } from "../manifest.ts"
import { fieldIn, type Preparation } from "./preparation.ts"

export function assumePermissions(it: Preparation): void {
  for (const binding of [...it.all("RoleBinding"), ...it.all("ClusterRoleBinding")]) {
    assumeRole(it, binding)
    for (const [i, subject] of listAt(binding, "subjects").entries())
      if (subject["kind"] === "ServiceAccount") assumeAccount(it, binding, subject, `subjects[${i}]`)
  }
}

function assumeRole(it: Preparation, binding: JsonObject): void {
  const [kind, name] = [textAt(binding, "roleRef", "kind"), textAt(binding, "roleRef", "name")]
  const roles = [...it.all("Role"), ...it.all("ClusterRole")]
  const isBound = (role: JsonObject): boolean =>
    kindOf(role) === kind &&
    nameOf(role) === name &&
    (kind === "ClusterRole" || namespaceOf(role) === namespaceOf(binding))
  const meant = roles.some(isBound)
    ? undefined
    : roles.find((role) => nameOf(role) === name || isTypoOf(name, nameOf(role)))
  const where = meant && kindOf(meant) === "Role" ? ` in namespace ${namespaceOf(meant)}` : ""
  it.assume({
    id: `role/${kind}/${name}`,
    text: `${kind} ${name} ${roles.some(isBound) ? "" : "exists, and "}allows every request that the program makes.${meant ? ` The text has only ${kindOf(meant)} ${nameOf(meant)}${where}.` : ""}`,
    command: "kubectl auth can-i --list --as=system:serviceaccount:NAMESPACE:NAME",
    symptoms: ["refused", "crash"],
    fields: [fieldIn(binding, "roleRef.name")],
    isSuspect: meant !== undefined,
  })
}

function assumeAccount(it: Preparation, binding: JsonObject, subject: JsonObject, path: string): void {
  const [name, namespace] = [textAt(subject, "name"), textAt(subject, "namespace") || namespaceOf(binding)]
  const accounts = it.all("ServiceAccount")
  if (accounts.some((account) => nameOf(account) === name && namespaceOf(account) === namespace)) return
  const meant = accounts.find((account) => nameOf(account) === name || isTypoOf(name, nameOf(account)))
  if (!meant) return
  it.assume({
    id: `subject/${namespace}/${name}`,
    text: `The program runs as ServiceAccount ${name} of namespace ${namespace}, which ${nameOf(binding)} names. The text has only ${nameOf(meant)} in ${namespaceOf(meant)}.`,
    command: "kubectl get serviceaccounts -A",
    symptoms: ["refused", "crash"],
    fields: [fieldIn(binding, path)],
    isSuspect: true,
  })
}
