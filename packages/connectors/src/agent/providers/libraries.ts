/**
 * Re-exports the third-party packages that the agent uses. Bundles keep this module in a separate file, which an agent's first
 * job loads (ADR 161).
 */
export { createAmazonBedrock } from '@ai-sdk/amazon-bedrock';
export { createAnthropic } from '@ai-sdk/anthropic';
export { createGoogleGenerativeAI } from '@ai-sdk/google';
export { createOpenAI } from '@ai-sdk/openai';
export { createOpenAICompatible } from '@ai-sdk/openai-compatible';
export { defaultProvider as awsCredentialChain } from '@aws-sdk/credential-provider-node';
export { AwsV4Signer } from 'aws4fetch';
