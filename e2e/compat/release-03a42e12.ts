import { filesOfRelease } from "./release-files.ts"

export const { fixturePath, fixture, browserStorage } = filesOfRelease("03a42e12")
