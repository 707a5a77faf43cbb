// If this test fails, move the change to the latest profile.
import { expect, test } from "vitest"
import { readArchive } from "../../src/tooling/archive/store.ts"
import { initialData } from "./profile-data.ts"

const released = readArchive("profiles").flatMap(({ content }) => content)

test.each(released.map(({ cluster, data }) => [JSON.stringify(cluster), cluster, data] as const))(
  "the initial data of %s is as it was released",
  (_, cluster, data) => {
    const isNewExample = (name: string) => name.startsWith("laptop file /home/learner/") && !(name in data)
    const today = Object.entries(initialData(cluster)).filter(([name]) => !isNewExample(name))
    expect(Object.fromEntries(today)).toEqual(data)
  },
)
