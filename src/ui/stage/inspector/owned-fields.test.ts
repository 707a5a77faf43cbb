import { expect, test } from "vitest"
import { ownedFields } from "./owned-fields.ts"

test("lists the innermost fields of each manager as kubectl names them", () => {
  const fieldsV1 = {
    "f:metadata": { "f:finalizers": { ".": {}, 'v:"a/b"': {} } },
    "f:spec": { "f:containers": { 'k:{"name":"web"}': { ".": {}, "f:image": {} } } },
  }
  const [owner] = ownedFields({ metadata: { managedFields: [{ manager: "helm", operation: "Apply", fieldsV1 }] } })
  expect(owner).toMatchObject({
    manager: "helm",
    operation: "Apply",
    paths: ['.metadata.finalizers[="a/b"]', '.spec.containers[name="web"].image'],
  })
})
