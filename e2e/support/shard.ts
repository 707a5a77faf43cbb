// Vitest gives each file to one worker. To spread a long list over the workers, vitest.config.ts runs its file several
// times, each time for another shard of the list.
import { inject } from "vitest"

declare module "vitest" {
  interface ProvidedContext {
    shard?: { readonly index: number; readonly count: number }
  }
}

/** The items that this run of the file tests: all of them, unless the file is sharded. */
export function shardOf<Item>(items: readonly Item[]): readonly Item[] {
  const { index, count } = inject("shard") ?? { index: 0, count: 1 }
  return items.filter((_, i) => i % count === index)
}
