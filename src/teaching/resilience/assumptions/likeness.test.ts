import { expect, it } from "vitest"
import { isTypoOf } from "../../../core/base/spelling.ts"
import { isRelated } from "./likeness.ts"

it.each([
  ["mysql-secrets", "mysql-secret", true],
  ["my_app", "my-app", true],
  ["MyApp", "myapp", true],
  ["wbe", "web", true],
  ["postgress-config", "postgres-config", true],
  ["db-ro", "db-rw", false],
  ["team-a", "team-b", false],
  ["app", "api", false],
  ["worker1", "worker2", false],
  ["web", "web-service", false],
])("%s is a typo of %s: %s", (used, existing, expected) => expect(isTypoOf(used, existing)).toBe(expected))

it("relates names by what they name, and not by their kind", () => {
  expect(isRelated("mysql", "mysql-service")).toBe(true)
  expect(isRelated("web-service", "db-service")).toBe(false)
})
