// released-profiles.json holds `initialData` as release 5dc9d231 computed it. If this test fails, move the change to
// the latest profile. Edit a fingerprint by hand only to correct data that was wrong, and give the reason in the commit.
import { expect, test } from "vitest"
import { initialData } from "./profile-data.ts"
import released from "./released-profiles.json" with { type: "json" }

test.each(released.map(({ cluster, data }) => [JSON.stringify(cluster), cluster, data] as const))(
  "the initial data of %s is as it was released",
  (_, cluster, data) => {
    const isNewExample = (name: string) => name.startsWith("laptop file /home/learner/") && !(name in data)
    const today = Object.entries(initialData(JSON.parse(JSON.stringify(cluster)))).filter(
      ([name]) => !isNewExample(name),
    )
    expect(Object.fromEntries(today)).toEqual(data)
  },
)
