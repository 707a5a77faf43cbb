import { example } from "../../../messages/objects.ts"

export type ExampleName = keyof typeof example
export const exampleNames = Object.keys(example) as readonly ExampleName[]
