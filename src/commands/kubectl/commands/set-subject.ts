import { equalJson, type JsonObject } from "../../../core/base/json.ts"
import type { Call, Command } from "../command.ts"
import { commandError } from "../../../machine/command-kit/errors.ts"
import { byText } from "../../../core/api/go-json.ts"
import { setEach, setFlags, setSubjects } from "../set-helpers.ts"
import type { Subject } from "../visitor.ts"

const rbac = "rbac.authorization.k8s.io"

/** `kubectl set subject`: adds subjects to a RoleBinding or ClusterRoleBinding. */
export const setSubject: Command = {
  name: "set subject",
  flags: [...setFlags, ...["user", "group", "serviceaccount"].map((name) => ({ name, type: "array" as const }))],
  *run(call) {
    const { flags } = call
    const bindings = yield* setSubjects(call, call.args)
    const [users, groups, accounts] = [flags.list("user"), flags.list("group"), flags.list("serviceaccount")]
    if (users.length + groups.length + accounts.length === 0)
      throw commandError("you must specify at least one value of user, group or serviceaccount")
    for (const account of accounts) checkAccount(account, bindings)
    const added = [
      ...inOrder(users).map((name) => ({ kind: "User", apiGroup: rbac, name })),
      ...inOrder(groups).map((name) => ({ kind: "Group", apiGroup: rbac, name })),
      ...inOrder(accounts).map((account) => accountOf(account, call)),
    ]
    yield* setEach(call, bindings, {
      done: "subjects updated",
      errorPrefix: "failed to patch subjects to rolebinding: ",
      change(object, { kind }) {
        if (kind.group !== rbac || !kind.kind.endsWith("RoleBinding"))
          throw commandError("setting subjects is only supported for RoleBinding/ClusterRoleBinding")
        const before = (object["subjects"] ?? []) as readonly JsonObject[]
        const fresh = added.filter((subject) => !before.some((own) => equalJson(own, subject)))
        return fresh.length === 0 ? undefined : { ...object, subjects: [...before, ...fresh] }
      },
    })
  },
}

const inOrder = (names: readonly string[]): readonly string[] => [...new Set(names)].toSorted(byText)

function checkAccount(account: string, bindings: readonly Subject[]): void {
  const [namespace = "", name = "", ...more] = account.split(":")
  if (!account.includes(":") || name === "" || more.length > 0)
    throw commandError("serviceaccount must be <namespace>:<name>")
  if (namespace === "" && bindings.some(({ kind }) => kind.kind === "ClusterRoleBinding"))
    throw commandError("serviceaccount must be <namespace>:<name>, namespace must be specified")
}

function accountOf(account: string, { namespace }: Call): JsonObject {
  const [own = "", name = ""] = account.split(":")
  return { kind: "ServiceAccount", name, namespace: own || namespace }
}
