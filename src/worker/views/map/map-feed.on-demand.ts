export { createMapFeed } from "./map-feed.ts"
