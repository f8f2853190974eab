namespace RedisInfra.Model.Cost;

/// <summary>What an update does to the footprint of the deployment with this name.</summary>
public sealed record DeploymentCost(string Name, FootprintChange Change);
