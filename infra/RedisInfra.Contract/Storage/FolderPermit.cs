namespace RedisInfra.Contract.Storage;

/// <summary>The user's decision about one reason why one folder doesn't fit.</summary>
/// <param name="Folder">The <see cref="FolderRules.IdOf"/> of the folder.</param>
/// <param name="Misfit">The reason.</param>
/// <param name="Action"><see cref="FolderAction.Adopt"/> or <see cref="FolderAction.Discard"/>.</param>
/// <param name="Code">The word in allowDataLoss that grants the permit. The permit ends with its removal.</param>
public sealed record FolderPermit(string Folder, MisfitKind Misfit, FolderAction Action, string Code);
