// The build unpacks this module from a WebJar.
export { default } from "uplot";
