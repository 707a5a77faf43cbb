import { plugin } from "../framework.ts"

/** Orders the queue by descending priority, then by longest wait. */
export const prioritySort = plugin({
  name: "PrioritySort",
  queueSort: ({ priority, since }) => `${digits(priorityMost - priority)}/${digits(since)}`,
})

/** Higher than any valid priority. */
const priorityMost = 2 ** 31

const digits = (n: number): string => String(n).padStart(16, "0")
