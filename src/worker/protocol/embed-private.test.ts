import { expect, test } from "vitest"
import { errorIn } from "./embed-private.ts"

test.each([
  ["Warning: an old field\nThe Pod is invalid\n", "The Pod is invalid"],
  ["connecting\nerror: refused\n", "error: refused"],
  ["# Warning: an old field\n", ""],
])("the error in %j is %j", (stderr, line) => expect(errorIn(stderr)).toBe(line))
